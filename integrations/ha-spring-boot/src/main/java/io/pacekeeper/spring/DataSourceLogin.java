package io.pacekeeper.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.Method;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.BeansException;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.MutablePropertyValues;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Reads how a data source connects, without taking a connection from it. JDBC has no method for
 * that, so this reads the properties that the pools of Spring Boot have.
 */
final class DataSourceLogin {
  static final String IN_A_TEST =
      "in a test, set pacekeeper.enabled=false to run no jobs and services, or add @AutoConfigureTestNode to run them";

  private static final String[] PROPERTIES = {
    "dataSourceProperties", "dbProperties", "connectionProperties"
  };
  private static final List<String> LOGIN = List.of("user", "password");

  /** These drivers pass the rest of a URL on. That of Testcontainers does not. */
  private static final Pattern WRAPPING_DRIVER =
      Pattern.compile("^jdbc:(p6spy|aws-wrapper|otel|log4jdbc):");

  private static final Pattern SCHEMA_IN_URL = Pattern.compile("[?&]currentSchema=([^&]+)");

  private final Object source;
  private final int depth;

  DataSourceLogin(Object source) {
    this(source, 0);
  }

  private DataSourceLogin(Object source, int depth) {
    this.source = source;
    this.depth = depth;
  }

  /** Returns that of the only or the primary data source. */
  static DataSourceLogin in(BeanFactory beans) {
    DataSource source = beans.getBeanProvider(DataSource.class).getIfUnique();
    if (source == null) {
      throw new IllegalArgumentException(
          "pacekeeper.store is datasource, but the application has no DataSource, or several: mark one with @Primary, or set pacekeeper.store to a JDBC URL; "
              + IN_A_TEST);
    }
    return new DataSourceLogin(source);
  }

  /** A wrapper may get another pool, so each call looks for it. */
  private Object pool() {
    return DataSourceWrappers.pool(source);
  }

  /** Returns the data source from which a pool gets its connections, if it has no URL itself. */
  private Optional<DataSourceLogin> below(Object pool) {
    return read(pool, "dataSource", "targetDataSource")
        .or(() -> read(pool, "dataSourceClassName").flatMap(name -> ofTheDriver(name, pool)))
        .filter(inner -> depth < DataSourceWrappers.MAX_DEPTH)
        .map(inner -> new DataSourceLogin(inner, depth + 1));
  }

  /** Hikari keeps its own instance to itself. One of the driver's has no connection yet. */
  private static Optional<Object> ofTheDriver(Object name, Object pool) {
    if (!name.toString().startsWith("org.postgresql.")) {
      return Optional.empty();
    }
    Object created =
        BeanUtils.instantiateClass(
            ClassUtils.resolveClassName(name.toString(), pool.getClass().getClassLoader()));
    new BeanWrapperImpl(created).setPropertyValues(new MutablePropertyValues(given(pool)), true);
    return Optional.of(created);
  }

  Optional<String> url() {
    Object pool = pool();
    return below(pool)
        .flatMap(DataSourceLogin::url)
        .or(() -> read(pool, "jdbcUrl", "url").map(Object::toString))
        .map(url -> WRAPPING_DRIVER.matcher(url).replaceFirst("jdbc:"));
  }

  /**
   * Returns only the scheme of a URL, such as {@code jdbc:postgresql}, for error messages. If the
   * URL does not begin with {@code jdbc:}, the result ends at the first colon, because a password
   * could follow that colon.
   */
  static String scheme(String url) {
    return url.replaceFirst("(?s)^((jdbc:)?[\\w-]*).*", "$1");
  }

  /**
   * Returns the kind of database, if that is certainly not PostgreSQL. Names prove nothing behind a
   * pooler.
   */
  Optional<String> otherKind() {
    return url().filter(url -> !url.contains(":postgresql:")).map(DataSourceLogin::scheme);
  }

  /** Returns the schema that the pool or the driver is told to use. */
  Optional<String> schema() {
    return read(pool(), "schema", "defaultSchema")
        .map(Object::toString)
        .or(() ->
            url()
                .flatMap(url -> SCHEMA_IN_URL.matcher(url).results().findFirst())
                .map(found -> URLDecoder.decode(found.group(1), UTF_8)))
        .or(() -> Optional.ofNullable(propertiesWithoutLogin().get("currentSchema")));
  }

  /** Returns the properties for the driver as they are now, with the user and the password. */
  Map<String, String> properties() {
    Object pool = pool();
    Map<String, String> all =
        below(pool).map(DataSourceLogin::properties).orElseGet(() -> given(pool));
    if (DataSourceWrappers.addsLogin(pool)) {
      DirectFieldAccessor fields = new DirectFieldAccessor(pool); // It has no getters.
      if (fields.getPropertyValue("username") instanceof String user && !user.isEmpty()) {
        all.put("user", user);
        all.put("password", Objects.toString(fields.getPropertyValue("password"), ""));
      }
    }
    Object login = login(pool);
    read(login, "username", "user").ifPresent(user -> all.put("user", user.toString()));
    read(login, "password").ifPresent(password -> all.put("password", password.toString()));
    return all;
  }

  Map<String, String> propertiesWithoutLogin() {
    Object pool = pool();
    Map<String, String> all =
        below(pool).map(DataSourceLogin::propertiesWithoutLogin).orElseGet(() -> given(pool));
    LOGIN.forEach(all::remove);
    return all;
  }

  /** Returns the class of the pool, if it does not reveal its properties for the driver. */
  Optional<String> hidingPool() {
    Object pool = pool();
    BeanWrapperImpl wrapper = new BeanWrapperImpl(pool);
    // The driver's own data source has an sslMode, and puts all its properties into its URL.
    boolean reveals =
        wrapper.isReadableProperty("sslMode")
            || Stream.of(PROPERTIES).anyMatch(wrapper::isReadableProperty);
    return below(pool)
        .map(DataSourceLogin::hidingPool)
        .orElseGet(() -> reveals ? Optional.empty() : Optional.of(pool.getClass().getName()));
  }

  private static Map<String, String> given(Object pool) {
    Map<String, String> all = new HashMap<>();
    if (read(pool, PROPERTIES).orElse(null) instanceof Map<?, ?> given) {
      given.forEach((name, value) -> all.put(String.valueOf(name), String.valueOf(value)));
    }
    return all;
  }

  /** Asks for the login as Hikari does. It throws what a provider throws. */
  private static Object login(Object pool) {
    Object provider = read(pool, "credentialsProvider").orElse(pool);
    Method getter = ReflectionUtils.findMethod(provider.getClass(), "getCredentials");
    if (getter == null) {
      return pool;
    }
    ReflectionUtils.makeAccessible(getter);
    Object login = ReflectionUtils.invokeMethod(getter, provider);
    // A subclass for an older version overrides getPassword.
    return login == null || (provider.equals(pool) && read(login, "password").isEmpty())
        ? pool
        : login;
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
