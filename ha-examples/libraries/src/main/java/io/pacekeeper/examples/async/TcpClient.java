package io.pacekeeper.examples.async;

import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A client for {@link Feed}, with the {@code NetClient} of Vert.x. */
public final class TcpClient implements Feed.Client {
  private final NetClient client;
  private final SocketAddress server;
  private volatile boolean connected;

  public TcpClient(Vertx vertx, SocketAddress server) {
    // Try to connect only once, for 3 s. Vert.x would keep reconnecting even after close(), so the
    // future of connect() would never complete.
    var options = new NetClientOptions().setConnectTimeout(3_000).setReconnectAttempts(0);
    this.client = vertx.createNetClient(options);
    this.server = server;
  }

  @Override
  public CompletionStage<?> connect() {
    return client.connect(server).map(this::watch).toCompletionStage();
  }

  private NetSocket watch(NetSocket socket) {
    connected = true;
    return socket.closeHandler(closed -> connected = false);
  }

  @Override
  public CompletionStage<?> ping() {
    return connected
        ? CompletableFuture.completedStage(true)
        : CompletableFuture.failedStage(new IOException("the connection is closed"));
  }

  @Override
  public CompletionStage<?> close() {
    return client.close().toCompletionStage();
  }
}
