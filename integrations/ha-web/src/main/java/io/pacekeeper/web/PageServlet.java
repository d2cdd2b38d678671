package io.pacekeeper.web;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.ChangeRefusedException.Reason;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.UserText;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.json.JsonObject;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the requests of the page.
 *
 * <p>The page updates itself, and loads nothing from other sites. If the cluster has jobs, an open
 * tab makes the server read all checkpoints every few seconds.
 *
 * <p>The page posts a change to {@code /begin}, and polls {@code /result} until the change has
 * ended. The change is refused if it would no longer do what its preview showed.
 *
 * <p>See {@code docs/design/commands.md#the-web-page}.
 */
@SuppressWarnings("serial") // It holds connections, and is never serialized.
final class PageServlet extends HttpServlet {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterPage.class);
  private static final int MAX_BODY_BYTES = 4096;
  private static final int MAX_LOG_LINE = 500;

  /** How long the page waits for each step of a change, as {@code pk} does by default. */
  private static final Duration STEP_TIMEOUT = Duration.ofMinutes(2);

  private static final Map<String, String> HEADERS =
      Map.of(
          "Content-Security-Policy",
          "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
          "Cross-Origin-Resource-Policy",
          "same-origin",
          "X-Content-Type-Options",
          "nosniff",
          "Referrer-Policy",
          "same-origin",
          "Cache-Control",
          "no-store");

  private final PageSettings settings;
  private final Sessions sessions;
  private final ClusterFeed feed;
  private final Semaphore viewers;
  private volatile RecentJobs jobs = new RecentJobs();

  /**
   * The changes in progress. Each one clears the cached list of jobs when it ends, because the old
   * list could contradict the change's result.
   */
  private final FollowedChanges changes =
      new FollowedChanges(STEP_TIMEOUT, () -> jobs = new RecentJobs());

  record Viewer(@Nullable String user, boolean mayChange, boolean observer) {}

  PageServlet(PageSettings settings) {
    this.settings = settings;
    this.sessions = new Sessions(settings);
    this.feed = new ClusterFeed(sessions);
    this.viewers = new Semaphore(settings.maxViewers());
  }

  @Override
  protected void service(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    HEADERS.forEach(response::setHeader);
    Caller caller = Caller.of(request, settings.proxies());
    try {
      new RequestCheck(settings.hosts()).admit(request, caller);
      if (feed.isClosed()) {
        throw new Refusal(HttpServletResponse.SC_SERVICE_UNAVAILABLE, "noServer");
      }
      answer(request, caller, response);
    } catch (Refusal e) {
      refuse(request, caller, response, e.status(), e);
    } catch (ChangeRefusedException e) {
      refuse(request, caller, response, status(e.reason()), e);
    } catch (HaException e) {
      refuse(request, caller, response, HttpServletResponse.SC_SERVICE_UNAVAILABLE, e);
    } catch (IllegalArgumentException e) {
      refuse(request, caller, response, HttpServletResponse.SC_BAD_REQUEST, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static int status(Reason reason) {
    return switch (reason) {
      case INVALID -> HttpServletResponse.SC_BAD_REQUEST;
      case UNKNOWN_NAME -> HttpServletResponse.SC_NOT_FOUND;
      case NOT_POSSIBLE -> HttpServletResponse.SC_CONFLICT;
      case NOT_ALLOWED -> HttpServletResponse.SC_FORBIDDEN;
    };
  }

  private void answer(HttpServletRequest request, Caller caller, HttpServletResponse response)
      throws IOException, InterruptedException {
    Supplier<Session> session = () -> sessions.require(token(request, caller), caller.local());
    String path = Objects.requireNonNullElse(request.getPathInfo(), "");
    switch (request.getMethod() + " " + path) {
      case "GET " -> {
        // sendRedirect may add the scheme of the connection, which is not the browser's.
        response.setStatus(HttpServletResponse.SC_FOUND);
        response.setHeader("Location", base(request));
      }
      case "GET /session" -> {
        Session own = session.get();
        feed.follow();
        requireRoom(viewers.availablePermits() > 0);
        send(response, new Viewer(own.user, own.mayChange, own.isObserver()));
      }
      case "GET /events" -> stream(session.get(), response);
      case "GET /jobs" -> {
        Session own = session.get();
        sendJson(response, jobs.json(view(own), own.client));
      }
      case "GET /job" -> {
        Session own = session.get();
        String id = Objects.requireNonNullElse(request.getParameter("id"), "");
        sendJson(response, jobs.historyJson(id, view(own), own.client));
      }
      case "GET /explain" ->
          send(
              response,
              view(session.get())
                  .explain(Objects.requireNonNullElse(request.getParameter("resource"), "")));
      case "POST /preview" -> send(response, preview(session.get(), request));
      case "POST /begin" -> send(response, begin(session.get(), request, caller));
      case "GET /result" -> {
        String id = Objects.requireNonNullElse(request.getParameter("id"), "");
        send(response, changes.result(id, session.get().author()));
      }
      case "POST /login" -> {
        JsonObject login = body(request);
        setCookie(
            request,
            caller,
            response,
            sessions.logIn(login.text("user"), login.text("password"), caller.address()));
      }
      case "POST /logout" -> setCookie(request, caller, response, "");
      default -> PageFiles.send(path.length() <= 1 ? "index.html" : path.substring(1), response);
    }
  }

  private void stream(Session session, HttpServletResponse response) throws InterruptedException {
    requireRoom(viewers.tryAcquire());
    try {
      new EventStream(feed, session, settings).send(response);
    } finally {
      viewers.release();
    }
  }

  private static void requireRoom(boolean room) {
    if (!room) {
      throw new Refusal(HttpServletResponse.SC_SERVICE_UNAVAILABLE, "tooManyViewers");
    }
  }

  /** Returns what the page shows, so that an explanation need not read the cluster. */
  private ClusterView view(Session session) throws InterruptedException {
    ClusterFeed.Snapshot snapshot = feed.await(0, Duration.ZERO);
    ClusterView shown = snapshot.view();
    return shown == null || snapshot.problem() != null ? session.client.view() : shown;
  }

  private static PageChange.Preview preview(Session session, HttpServletRequest request)
      throws IOException {
    request.setAttribute(Viewer.class.getName(), session.author());
    return new PageChange(session, body(request)).preview();
  }

  private FollowedChanges.Result begin(Session session, HttpServletRequest request, Caller caller)
      throws IOException {
    request.setAttribute(Viewer.class.getName(), session.author());
    if (!session.mayChange) {
      throw new Refusal(HttpServletResponse.SC_FORBIDDEN, "readOnly");
    }
    JsonObject body = body(request);
    PageChange change = new PageChange(session, body);
    change.requireSeen(body.text("digest"));
    String by = " (by " + session.author() + " from " + caller.name() + ")";
    return changes.begin(change, message -> LOG.info("{}", line(message + by)));
  }

  private static JsonObject body(HttpServletRequest request) throws IOException {
    return PageJson.request(request.getInputStream().readNBytes(MAX_BODY_BYTES));
  }

  /** Browsers share cookies between the ports of a host. */
  private static String cookieName(Caller caller) {
    return "pacekeeper-" + caller.port();
  }

  private static @Nullable String token(HttpServletRequest request, Caller caller) {
    return Stream.ofNullable(request.getCookies())
        .flatMap(Arrays::stream)
        .filter(cookie -> cookie.getName().equals(cookieName(caller)))
        .map(Cookie::getValue)
        .findFirst()
        .orElse(null);
  }

  private void setCookie(
      HttpServletRequest request, Caller caller, HttpServletResponse response, String token)
      throws IOException {
    sessions.logOut(token(request, caller));
    Cookie cookie = new Cookie(cookieName(caller), token);
    cookie.setPath(base(request));
    cookie.setHttpOnly(true);
    cookie.setSecure(caller.tls());
    cookie.setAttribute("SameSite", "Strict");
    response.addCookie(cookie);
    send(response, Map.of());
  }

  private static String base(HttpServletRequest request) {
    return request.getContextPath() + request.getServletPath() + "/";
  }

  private static void send(HttpServletResponse response, Object value) throws IOException {
    sendJson(response, PageJson.answer(value));
  }

  private static void sendJson(HttpServletResponse response, String json) throws IOException {
    response.setContentType("application/json;charset=UTF-8");
    response.getOutputStream().write(json.getBytes(StandardCharsets.UTF_8));
  }

  private static void refuse(
      HttpServletRequest request,
      Caller caller,
      HttpServletResponse response,
      int status,
      RuntimeException reason)
      throws IOException {
    Object user = request.getAttribute(Viewer.class.getName());
    LOG.warn(
        "{}",
        line(
            "refused %s %s from %s%s: %s"
                .formatted(
                    request.getMethod(),
                    request.getRequestURI(),
                    user == null ? "" : user + " at ",
                    caller.name(),
                    reason.getMessage())));
    response.setStatus(status);
    // This header tells the page that the error comes from this servlet. A proxy's error can look
    // the same, but leaves it unknown whether the change was made.
    response.setHeader("Pacekeeper-Refusal", "true");
    response.setContentType("text/plain;charset=UTF-8");
    response
        .getOutputStream()
        .write(String.valueOf(reason.getMessage()).getBytes(StandardCharsets.UTF_8));
  }

  /** Nothing that a visitor sends can add a line to the log. */
  private static String line(String text) {
    return UserText.line(text, MAX_LOG_LINE);
  }

  @Override
  public void destroy() {
    feed.close();
    changes.close();
    sessions.current().forEach(Session::end);
  }
}
