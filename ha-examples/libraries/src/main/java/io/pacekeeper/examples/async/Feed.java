package io.pacekeeper.examples.async;

import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps an asynchronous client connected, on one node at a time. */
@HaResource("feed")
public class Feed {
  /** Stands for your library's client. */
  public interface Client {
    /** Connects. Must give up within the start's timeout, and must not retry: the cluster does. */
    CompletionStage<?> connect();

    CompletionStage<?> ping();

    /** Closes the client. May be called more than once. */
    CompletionStage<?> close();
  }

  private final Supplier<Client> clients;
  private volatile @Nullable Client client;

  public Feed(Supplier<Client> clients) {
    this.clients = clients;
  }

  @Start
  public CompletionStage<?> start() {
    client = clients.get(); // Keep it before it connects, so that the stop can close it.
    return client.connect();
  }

  @Stop
  public CompletionStage<?> stop() {
    return client == null ? CompletableFuture.completedStage(null) : client.close();
  }

  @Monitor(interval = "10s")
  public CompletionStage<Boolean> works() {
    return Objects.requireNonNull(client).ping().thenApply(answer -> true);
  }
}
