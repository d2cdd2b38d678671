package io.pacekeeper.web;

import com.google.common.base.Splitter;
import com.google.common.net.InetAddresses;
import jakarta.servlet.ServletRequestWrapper;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A request as it arrived, before a filter or the container applied forwarded headers to it.
 *
 * <p>The Servlet API cannot tell who is at the other end of the socket, so this class asks Tomcat,
 * Jetty and Undertow. It uses reflection, because containers hide their classes from applications.
 * If that fails, the peer is unknown, and has no rights.
 *
 * @param request the container's request, without the wrappers of filters
 * @param peer the other end of the socket, or null if it is unknown
 * @param host the {@code Host} header that the peer sent
 * @param addressReplaced whether Tomcat has used up {@code X-Forwarded-For}
 */
record OriginalRequest(
    HttpServletRequest request,
    @Nullable InetAddress peer,
    @Nullable String host,
    boolean addressReplaced) {
  /** Tomcat's valve sets this for each peer that it believes, even if there is no header. */
  private static final String TOMCAT_VALVE = "org.apache.tomcat.request.forwarded";

  private static final String TOMCAT = "org.apache.catalina.";
  private static final String JETTY = "org.eclipse.jetty.";
  private static final String UNDERTOW = "io.undertow.";

  private static final Pattern FORWARDING =
      Pattern.compile("(?i)forwarded|via|x-forwarded-.*|x-real-ip|x-proxied-https|proxy-ssl-id");

  static OriginalRequest of(HttpServletRequest wrapped) {
    HttpServletRequest request = wrapped;
    while (request instanceof ServletRequestWrapper wrapper
        && wrapper.getRequest() instanceof HttpServletRequest inner) {
      request = inner;
    }
    String host = request.getHeader("Host");
    try {
      if (isIn(request, JETTY)) {
        return inJetty(request);
      }
      if (isIn(request, UNDERTOW)) {
        return new OriginalRequest(
            request, ip(get(undertowConnection(request), "getPeerAddress")), host, false);
      }
      if (request.getAttribute(TOMCAT_VALVE) != null) {
        return behindTomcatValve(request);
      }
    } catch (ReflectiveOperationException | InaccessibleObjectException e) {
      return new OriginalRequest(request, null, host, false);
    }
    boolean unchanged = isIn(request, TOMCAT) || !hasForwarding(request);
    return new OriginalRequest(
        request, unchanged ? address(request.getRemoteAddr()) : null, host, false);
  }

  /** Returns whether the connection itself has TLS. {@code isSecure()} believes headers. */
  boolean hasTls() {
    if (isIn(request, UNDERTOW)) {
      // Its handlers can take the scheme and the cipher suite from headers, but not the session.
      try {
        Object connection = undertowConnection(request);
        return method(connection, "getSslSession").invoke(connection) != null;
      } catch (ReflectiveOperationException e) {
        return false;
      }
    }
    boolean secure = request.getServletConnection().isSecure();
    // Another container may take that from X-Forwarded-Proto, too.
    return (isIn(request, TOMCAT) || isIn(request, JETTY))
        ? secure
        : secure && request.getAttribute("jakarta.servlet.request.cipher_suite") != null;
  }

  /** Returns whether the peer says that it speaks for somebody else. */
  boolean isForwarded() {
    return addressReplaced || hasForwarding(request);
  }

  /** Returns the entries of a header that is a list, from all of its lines. */
  List<String> entries(String header) {
    return Splitter.on(',')
        .trimResults()
        .omitEmptyStrings()
        .splitToList(String.join(",", Collections.list(request.getHeaders(header))));
  }

  /** Reads an IP address, with or without brackets and zone. Never looks up a name. */
  static @Nullable InetAddress address(String text) {
    String plain = text.replaceAll("[\\[\\]]|%.*", "");
    return InetAddresses.isInetAddress(plain) ? InetAddresses.forString(plain) : null;
  }

  private static boolean hasForwarding(HttpServletRequest request) {
    return Collections.list(request.getHeaderNames()).stream()
        .anyMatch(FORWARDING.asMatchPredicate());
  }

  /**
   * The valve removes the header that it has used, and that header may have named the peer's own
   * address. The only trace is that the remote address is no longer the socket's String object.
   */
  @SuppressWarnings("ReferenceEquality")
  private static OriginalRequest behindTomcatValve(HttpServletRequest request)
      throws ReflectiveOperationException {
    Field inner = request.getClass().getDeclaredField("request");
    inner.setAccessible(true);
    String peer = (String) get(inner.get(request), "getPeerAddr");
    return new OriginalRequest(
        request, address(peer), request.getHeader("Host"), peer != request.getRemoteAddr());
  }

  /** Jetty's customizer wraps the request, to replace the address and the {@code Host} header. */
  private static OriginalRequest inJetty(HttpServletRequest request)
      throws ReflectiveOperationException {
    Object core = get(request, "getRequest");
    while (Arrays.stream(core.getClass().getMethods())
        .anyMatch(method -> method.getName().equals("getWrapped"))) {
      core = get(core, "getWrapped");
    }
    Object peer = get(get(core, "getConnectionMetaData"), "getRemoteSocketAddress");
    Object headers = get(core, "getHeaders");
    return new OriginalRequest(
        request,
        ip(peer),
        (String) method(headers, "get", String.class).invoke(headers, "Host"),
        false);
  }

  private static Object undertowConnection(HttpServletRequest request)
      throws ReflectiveOperationException {
    return get(get(request, "getExchange"), "getConnection");
  }

  private static boolean isIn(HttpServletRequest request, String container) {
    return request.getClass().getName().startsWith(container);
  }

  private static @Nullable InetAddress ip(Object peer) {
    return peer instanceof InetSocketAddress socket ? socket.getAddress() : null;
  }

  private static Object get(Object target, String getter) throws ReflectiveOperationException {
    Object value = method(target, getter).invoke(target);
    if (value == null) {
      throw new ReflectiveOperationException(getter + " returned null");
    }
    return value;
  }

  private static Method method(Object target, String name, Class<?>... parameters)
      throws NoSuchMethodException {
    Method method = target.getClass().getMethod(name, parameters);
    method.trySetAccessible(); // The method is public, but its class may not be.
    return method;
  }
}
