package io.pacekeeper.spring;

import java.sql.SQLException;
import java.sql.Wrapper;
import java.util.List;
import java.util.Optional;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.util.ClassUtils;

/** Finds the pool inside the wrappers of a data source, without taking a connection. */
final class DataSourceWrappers {
  static final int MAX_DEPTH = 10;

  /**
   * What an unknown wrapper is asked for. Routing comes first, because it would answer with
   * whichever database the calling thread gets.
   */
  private static final List<String> KNOWN =
      List.of(
          "org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource",
          "com.zaxxer.hikari.HikariDataSource",
          "org.apache.commons.dbcp2.BasicDataSource",
          "org.apache.tomcat.jdbc.pool.DataSourceProxy",
          "oracle.ucp.jdbc.PoolDataSource",
          "org.springframework.jdbc.datasource.AbstractDriverBasedDataSource",
          "org.postgresql.ds.common.BaseDataSource");

  private DataSourceWrappers() {}

  static Object pool(Object source) {
    Object inner = source;
    for (int depth = 0; depth < MAX_DEPTH; depth++) {
      Optional<Object> next = inside(inner);
      if (next.isEmpty()) {
        break;
      }
      inner = next.get();
    }
    return inner;
  }

  /** Returns whether it is Spring's wrapper that logs in with a user and a password of its own. */
  static boolean addsLogin(Object source) {
    return source.getClass().getSimpleName().equals("UserCredentialsDataSourceAdapter");
  }

  private static Optional<Object> inside(Object source) {
    if (addsLogin(source)) {
      return Optional.empty();
    }
    return Optional.ofNullable(AopProxyUtils.getSingletonTarget(source))
        // Tomcat's pool hides its password, except in its poolProperties.
        .or(() ->
            DataSourceLogin.read(
                source,
                "targetDataSource",
                "resolvedDefaultDataSource",
                "realDataSource",
                "poolProperties"))
        .or(() -> unwrap(source));
  }

  private static Optional<Object> unwrap(Object source) {
    ClassLoader loader = source.getClass().getClassLoader();
    List<Class<?>> types =
        KNOWN.stream()
            .filter(name -> ClassUtils.isPresent(name, loader))
            .<Class<?>>map(name -> ClassUtils.resolveClassName(name, loader))
            .toList();
    if (source instanceof Wrapper wrapper
        && types.stream().noneMatch(type -> type.isInstance(source))) {
      for (Class<?> type : types) {
        try {
          if (wrapper.isWrapperFor(type)) {
            return Optional.ofNullable(wrapper.unwrap(type));
          }
        } catch (SQLException | RuntimeException ignored) {
          // Some wrappers throw in place of a no.
        }
      }
    }
    return Optional.empty();
  }
}
