package io.pacekeeper.examples.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.function.Consumer;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Both ends of a request on the loopback interface. */
final class Http {
  private static final String POLL = "poll";

  private Http() {}

  static InetSocketAddress address(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  /** Returns a handler that passes the path of each request, without its slash, to the work. */
  static Handler handler(Consumer<String> work) {
    return new Handler.Abstract() {
      @Override
      public boolean handle(Request request, Response response, Callback callback) {
        work.accept(request.getHttpURI().getPath().substring(1));
        Content.Sink.write(response, true, "done", callback);
        return true;
      }
    };
  }

  /** The same as a servlet, which also takes {@linkplain #openLongPoll long polls}. */
  static Handler servlet(Consumer<String> work) {
    var holder =
        new ServletHolder(
            new HttpServlet() {
              @Override
              protected void doGet(HttpServletRequest request, HttpServletResponse response)
                  throws IOException {
                String path = request.getRequestURI().substring(1);
                if (path.equals(POLL)) {
                  request.startAsync().setTimeout(0);
                  response.flushBuffer();
                } else {
                  request.getSession();
                  work.accept(path);
                  response.getWriter().print("done");
                }
              }
            });
    holder.setAsyncSupported(true);
    var context = new ServletContextHandler(ServletContextHandler.SESSIONS);
    context.addServlet(holder, "/*");
    return context;
  }

  /** Returns when the servlet has suspended the request. No thread works for it then. */
  static Socket openLongPoll(int port) throws IOException {
    Socket socket = send(port, POLL);
    assertThat(new String(socket.getInputStream().readNBytes(12), UTF_8)).endsWith(" 200");
    return socket;
  }

  /** Sends one request, and returns whether its answer says that it has succeeded. */
  static boolean get(int port, String path) throws IOException {
    try (Socket socket = send(port, path)) {
      return new String(socket.getInputStream().readAllBytes(), UTF_8).endsWith("done");
    }
  }

  private static Socket send(int port, String path) throws IOException {
    var socket = new Socket();
    socket.connect(address(port), 5_000); // A failure closes the socket.
    socket.setSoTimeout(30_000);
    socket.getOutputStream().write(("GET /" + path + " HTTP/1.0\r\n\r\n").getBytes(UTF_8));
    return socket;
  }
}
