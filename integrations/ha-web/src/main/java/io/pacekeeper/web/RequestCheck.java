package io.pacekeeper.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Refuses requests that another site could have sent, and those from other machines without TLS.
 */
record RequestCheck(Set<String> hosts) {
  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

  /** Returns whether a request comes from this machine, and throws if it is not allowed at all. */
  boolean admit(HttpServletRequest request) {
    String authority =
        Objects.requireNonNullElse(
                request.getHeader("Host"), request.getServerName() + ":" + request.getServerPort())
            .toLowerCase(Locale.ROOT);
    String host = authority.replaceFirst(":\\d+$", "");
    boolean local = LOOPBACK.contains(host) && isDirectAndLocal(request);
    // A site can point a name of its own at this machine.
    require(local || hosts.contains(host), "foreignHost");
    require(local || request.isSecure(), "needsTls");
    String origin = request.getHeader("Origin");
    boolean reads = request.getMethod().equals("GET") || request.getMethod().equals("HEAD");
    String own = (request.getScheme() + "://" + authority).replaceFirst("^(https.*):443$", "$1");
    require(origin == null ? reads : origin.equalsIgnoreCase(own), "foreignOrigin");
    String site = Objects.requireNonNullElse(request.getHeader("Sec-Fetch-Site"), "none");
    // A link to the page itself is fine, such as one in an alert.
    boolean link =
        "navigate".equals(request.getHeader("Sec-Fetch-Mode"))
            && Objects.requireNonNullElse(request.getPathInfo(), "/").equals("/");
    require(link || site.equals("none") || site.equals("same-origin"), "foreignOrigin");
    return local;
  }

  private static boolean isDirectAndLocal(HttpServletRequest request) {
    boolean proxied =
        Stream.of("Forwarded", "X-Forwarded-For", "X-Real-IP")
            .anyMatch(name -> request.getHeader(name) != null);
    return !proxied && request.getRemoteAddr().matches("127(\\.\\d+){3}|\\[?(::1|(0:){7}1)]?");
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new Refusal(HttpServletResponse.SC_FORBIDDEN, otherwise);
    }
  }
}
