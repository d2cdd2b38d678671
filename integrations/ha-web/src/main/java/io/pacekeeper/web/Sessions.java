package io.pacekeeper.web;

import com.google.common.cache.CacheBuilder;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.store.StoreSettings;
import jakarta.servlet.http.HttpServletResponse;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Who is logged in. The store alone decides who may read. Thread-safe. */
final class Sessions {
  private static final String ANONYMOUS = "";
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int TOKEN_BYTES = 32;

  /** How many logins may fail from one address until it has to wait for a minute. */
  private static final int MAX_FAILURES = 5;

  private final PageSettings settings;
  private final SecureRandom random = new SecureRandom();
  private final Map<String, Session> sessions = new ConcurrentHashMap<>();

  @SuppressWarnings("deprecation") // Guava 19 takes no Duration.
  private final Map<String, AtomicInteger> attempts =
      CacheBuilder.newBuilder()
          .expireAfterWrite(1, TimeUnit.MINUTES)
          .maximumSize(10_000)
          .<String, AtomicInteger>build()
          .asMap();

  Sessions(PageSettings settings) {
    this.settings = settings;
  }

  /** Returns the session of a request, after the store has confirmed that it may read. */
  Session require(@Nullable String token, boolean local) {
    Session session = token == null || token.equals(ANONYMOUS) ? null : sessions.get(token);
    if (session == null && local) {
      session = anonymous();
    }
    if (session != null) {
      session.check(Duration.ZERO);
    }
    if (session == null || session.isOver(settings)) {
      throw new Refusal(HttpServletResponse.SC_UNAUTHORIZED, "needsLogin");
    }
    session.use();
    return session;
  }

  /** Logs somebody in, and returns the token of the session. */
  String logIn(String user, String password, String address) {
    AtomicInteger first = new AtomicInteger();
    AtomicInteger failures =
        Objects.requireNonNullElse(attempts.putIfAbsent(address, first), first);
    if (failures.incrementAndGet() > MAX_FAILURES) {
      throw new Refusal(TOO_MANY_REQUESTS, "tooManyLogins");
    }
    if (sessions.size() >= 2L * settings.maxViewers()) {
      throw new Refusal(TOO_MANY_REQUESTS, "tooManyViewers");
    }
    if (anonymous() != null) {
      // ZooKeeper would accept any password.
      throw new Refusal(HttpServletResponse.SC_FORBIDDEN, "noPasswords");
    }
    Session session =
        open(user, settings.store().with(Credentials.of(user, password.toCharArray())));
    if (session == null) {
      throw new Refusal(HttpServletResponse.SC_FORBIDDEN, "wrongLogin", user);
    }
    failures.decrementAndGet();
    byte[] bytes = new byte[TOKEN_BYTES];
    random.nextBytes(bytes);
    String token = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    sessions.put(token, session);
    return token;
  }

  void logOut(@Nullable String token) {
    Session session = token == null || token.equals(ANONYMOUS) ? null : sessions.remove(token);
    if (session != null) {
      session.end();
    }
  }

  /** Forgets the sessions that are over, and returns the others. */
  List<Session> current() {
    sessions.forEach((token, session) -> {
      if (session.isOver(settings) && sessions.remove(token, session)) {
        session.end();
      }
    });
    return List.copyOf(sessions.values());
  }

  private @Nullable Session anonymous() {
    current();
    Session known = sessions.get(ANONYMOUS);
    Session opened = known == null ? open(null, settings.store()) : null;
    if (opened == null) {
      return known;
    }
    known = sessions.putIfAbsent(ANONYMOUS, opened);
    if (known == null) {
      return opened;
    }
    opened.end();
    return known;
  }

  private @Nullable Session open(@Nullable String user, StoreSettings store) {
    ClusterClient client = store.provider().logIn(store);
    if (client == null) {
      return null;
    }
    Session session = null;
    try {
      if (client.mayRead()) {
        session =
            new Session(user, client, settings.changes() && (user != null || client.isOpen()));
      }
      return session;
    } finally {
      if (session == null) {
        client.close();
      }
    }
  }
}
