package io.pacekeeper.spring;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactory;

/**
 * Reads how a data source connects, without taking a connection from it. JDBC has no method for
 * that, so this reads the properties that the pools of Spring Boot have.
 */
final class DataSourceLogin {
  private static final int MAX_WRAPPERS = 10;

  private final Object pool;

  DataSourceLogin(Object source) {
    Object inner = source;
    for (int depth = 0; depth < MAX_WRAPPERS; depth++) {
      Object target = AopProxyUtils.getSingletonTarget(inner);
      // Tomcat's pool hides its password, except in its poolProperties.
      inner =
          target != null
              ? target
              : read(
                      inner,
                      "targetDataSource",
                      "resolvedDefaultDataSource",
                      "realDataSource",
                      "poolProperties")
                  .orElse(inner);
    }
    this.pool = inner;
  }

  /** Returns that of the only or the primary data source. */
  static DataSourceLogin in(BeanFactory beans) {
    DataSource source = beans.getBeanProvider(DataSource.class).getIfUnique();
    if (source == null) {
      throw new IllegalArgumentException(
          "pacekeeper.store is datasource, but the application has no DataSource, or several: mark one with @Primary, or set pacekeeper.store to a JDBC URL");
    }
    return new DataSourceLogin(source);
  }

  Optional<String> url() {
    return read(pool, "jdbcUrl", "url").map(Object::toString);
  }

  /** Returns the properties for the driver as they are now, with the user and the password. */
  Map<String, String> properties() {
    Map<String, String> all = new HashMap<>();
    if (read(pool, "dataSourceProperties", "dbProperties", "connectionProperties").orElse(null)
        instanceof Map<?, ?> given) {
      given.forEach((name, value) -> all.put(String.valueOf(name), String.valueOf(value)));
    }
    read(pool, "username", "user").ifPresent(user -> all.put("user", user.toString()));
    read(pool, "password").ifPresent(password -> all.put("password", password.toString()));
    return all;
  }

  /** Returns the first of these properties that a bean has. */
  static Optional<Object> read(Object bean, String... names) {
    BeanWrapperImpl wrapper = new BeanWrapperImpl(bean);
    for (String name : names) {
      try {
        Object value = wrapper.isReadableProperty(name) ? wrapper.getPropertyValue(name) : null;
        if (value != null) {
          return Optional.of(value);
        }
      } catch (BeansException ignored) {
        // It does not reveal this one.
      }
    }
    return Optional.empty();
  }
}
