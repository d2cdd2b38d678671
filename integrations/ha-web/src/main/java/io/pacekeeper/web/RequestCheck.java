package io.pacekeeper.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Objects;
import java.util.Set;

/**
 * Refuses requests that another site could have sent, and those from other machines without TLS.
 */
record RequestCheck(Set<String> hosts) {
  /** Throws if a request is not allowed. */
  void admit(HttpServletRequest request, Caller caller) {
    require(caller.local() || hosts.contains(caller.host()), "foreignHost");
    if (!caller.local() && !caller.tls()) {
      throw new Refusal(
          HttpServletResponse.SC_FORBIDDEN,
          caller.untrustedProxy() ? "untrustedProxy" : "needsTls",
          caller.address());
    }
    String origin = request.getHeader("Origin");
    boolean reads = request.getMethod().equals("GET") || request.getMethod().equals("HEAD");
    String own = caller.origin();
    require(origin == null ? reads : origin.equalsIgnoreCase(own), "foreignOrigin");
    String site = Objects.requireNonNullElse(request.getHeader("Sec-Fetch-Site"), "none");
    // A link to the page itself is fine, such as one in an alert.
    boolean link =
        "navigate".equals(request.getHeader("Sec-Fetch-Mode"))
            && Objects.requireNonNullElse(request.getPathInfo(), "/").equals("/");
    require(link || site.equals("none") || site.equals("same-origin"), "foreignOrigin");
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new Refusal(HttpServletResponse.SC_FORBIDDEN, otherwise);
    }
  }
}
