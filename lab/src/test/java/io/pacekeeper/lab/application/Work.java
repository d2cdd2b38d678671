package io.pacekeeper.lab.application;

import io.pacekeeper.lab.evidence.EvidenceFile;
import io.pacekeeper.lab.evidence.EvidenceLine.Event;
import io.pacekeeper.lab.evidence.FencedRegister;
import io.pacekeeper.lab.evidence.FencedRegister.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work of an active resource: a thread that writes to its {@link FencedRegister}, and records
 * in the evidence if a write was refused. It never checks its lease, like a service that knows
 * nothing about leases.
 */
final class Work {
  private static final Logger log = LoggerFactory.getLogger(Work.class);

  private final Thread thread;
  private volatile boolean over;

  private Work(String node, String resource, long token, Duration every, EvidenceFile evidence) {
    Path register = evidence.path().resolveSibling(evidence.path().getFileName() + "." + resource);
    thread =
        new Thread(
            () -> {
              try (FencedRegister to = FencedRegister.open(register)) {
                while (!over) {
                  if (to.write(token) == Answer.REFUSED) {
                    evidence.write(node, resource, Event.REFUSED, token);
                    return;
                  }
                  LockSupport.parkNanos(every.toNanos());
                }
              } catch (IOException e) {
                log.error("{} {} cannot work", node, resource, e);
              }
            },
            "work-" + resource);
    thread.setDaemon(true);
  }

  /** Starts to write at this interval with a fencing token. */
  static Work begin(
      String node, String resource, long token, Duration every, EvidenceFile evidence) {
    Work work = new Work(node, resource, token, every, evidence);
    work.thread.start();
    return work;
  }

  /** Stops writing, and waits for the last write. */
  void end() throws InterruptedException {
    over = true;
    LockSupport.unpark(thread);
    thread.join();
  }
}
