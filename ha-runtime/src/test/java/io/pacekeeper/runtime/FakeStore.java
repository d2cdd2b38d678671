package io.pacekeeper.runtime;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemoryTransaction;
import io.pacekeeper.core.document.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A store in memory that answers immediately and in order. */
final class FakeStore implements AutoCloseable {
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(work -> daemon(work, "store"));
  private final TreeMap<DocumentKey, Stored> documents = new TreeMap<>();
  private final List<Layer> layers = new CopyOnWriteArrayList<>();
  private long transactions;
  private long sessions;

  /** Returns a connection to the store. */
  ClusterLayer layer() {
    return new Layer();
  }

  /** Returns the current version of a document, or null. */
  Stored get(DocumentKey key) throws Exception {
    return thread.submit(() -> documents.get(key)).get(10, TimeUnit.SECONDS);
  }

  /** Has the store answer nothing until this is counted down. */
  CountDownLatch hang() {
    CountDownLatch end = new CountDownLatch(1);
    thread.execute(() -> {
      try {
        end.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
    return end;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }

  private static Thread daemon(Runnable work, String name) {
    Thread made = new Thread(work, name);
    made.setDaemon(true);
    return made;
  }

  private final class Layer implements ClusterLayer {
    private Consumer<? super Input.FromLayer> mailbox = input -> {};
    private Effect.Interest interest;
    private long session;

    @Override
    public void start(Consumer<? super Input.FromLayer> given) {
      thread.execute(() -> {
        mailbox = given;
        session = ++sessions;
        layers.add(this);
        given.accept(new Input.Connected(session));
      });
    }

    @Override
    public void execute(Effect.ToLayer effect) {
      thread.execute(() -> handle(effect));
    }

    @Override
    public void close() {
      try {
        thread.submit(this::leave).get(10, TimeUnit.SECONDS);
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }

    private void leave() {
      layers.remove(this);
      List<DocumentKey> gone = new ArrayList<>();
      documents.forEach((key, stored) -> {
        if (stored.owner() == session && session != 0) {
          gone.add(key);
        }
      });
      gone.forEach(documents::remove);
      gone.forEach(FakeStore.this::tellRemoved);
    }

    private void handle(Effect.ToLayer effect) {
      if (effect instanceof Effect.Commit commit) {
        commit(commit);
      } else if (effect instanceof Effect.Read read) {
        List<Stored> found =
            documents.values().stream().filter(s -> read.interest().includes(s.key())).toList();
        mailbox.accept(new Input.ReadDone(read.request(), found));
      } else if (effect instanceof Effect.Refresh refresh) {
        refresh.keys().forEach(this::refresh);
      } else if (effect instanceof Effect.Watch watch) {
        interest = watch.interest();
      }
    }

    private void refresh(DocumentKey key) {
      Stored stored = documents.get(key);
      mailbox.accept(stored == null ? new Input.Removed(key) : new Input.Changed(stored));
    }

    private void commit(Effect.Commit commit) {
      MemoryTransaction result =
          MemoryTransaction.prepare(commit.transaction(), documents, transactions + 1, session);
      if (result.conflict() != null) {
        mailbox.accept(new Input.Conflicted(commit.request(), result.conflict()));
        return;
      }
      transactions++;
      result.applyTo(documents);
      mailbox.accept(new Input.Committed(commit.request(), result.written()));
      result.changes().keySet().stream()
          .filter(key -> !documents.containsKey(key))
          .forEach(FakeStore.this::tellRemoved);
      result.written().forEach(FakeStore.this::tellChanged);
    }
  }

  private void tellChanged(Stored stored) {
    for (Layer layer : layers) {
      if (layer.interest != null && layer.interest.includes(stored.key())) {
        layer.mailbox.accept(new Input.Changed(stored));
      }
    }
  }

  private void tellRemoved(DocumentKey key) {
    for (Layer layer : layers) {
      if (layer.interest != null && layer.interest.includes(key)) {
        layer.mailbox.accept(new Input.Removed(key));
      }
    }
  }
}
