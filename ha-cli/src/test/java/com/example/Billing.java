package com.example;

import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A job in a package of an application, so that its frames count as the application's. */
public final class Billing implements Job.Body {
  /** How the bank behaves. */
  public enum Bank {
    ANSWERS,
    REFUSES,
    HANGS,
    IGNORES_AN_INTERRUPT
  }

  public final List<Instant> billed = new CopyOnWriteArrayList<>();
  public volatile Bank bank = Bank.ANSWERS;

  @Override
  public void run(JobRun run) throws IOException, InterruptedException {
    charge(bank, run.activation().timer());
    billed.add(run.dueTime());
  }

  private static void charge(Bank bank, ServiceTimer timer)
      throws IOException, InterruptedException {
    if (bank == Bank.REFUSES) {
      throw new IOException("the bank said no");
    } else if (bank != Bank.ANSWERS) {
      try {
        timer.pause(Duration.ofDays(1));
      } catch (InterruptedException e) {
        if (bank == Bank.HANGS) {
          throw e;
        }
        timer.pause(Duration.ofDays(1));
      }
    }
  }
}
