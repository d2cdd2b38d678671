package io.pacekeeper.runtime.companion;

import com.google.common.base.Suppliers;
import io.pacekeeper.core.document.LeaseDocument;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Loads the store's client only when the node has started, because that work would take the
 * processors from the node's own start. The companion can kill its JVM meanwhile. A death before
 * that is reported too, but has to wait for the connection to the store.
 */
final class LateReporter implements DeathReporter {
  /** The node arms its companion just before it calls its first service. */
  static final Duration AFTER_ARMING = Duration.ofMillis(200);

  /** A node that gets no service within this time may still be the DC, whose death matters. */
  static final Duration AFTER_JOINING = Duration.ofSeconds(1);

  /** A node that cannot join yet has nothing to do. */
  static final Duration MAX_DELAY = Duration.ofSeconds(5);

  private final Supplier<DeathReporter> factory;
  private final BiConsumer<Duration, Runnable> timer;

  // In Guava 19 this is not a supplier of the JDK.
  private final com.google.common.base.Supplier<DeathReporter> opened =
      Suppliers.memoize(this::create);

  private volatile @Nullable Log log;
  private volatile @Nullable String explanation;

  // Only the thread that watches the JVM uses these two.
  private boolean joined;
  private boolean armed;

  // Guarded by this, which is never held while classes load, because that could delay a kill.
  private final Map<String, String> settings = new LinkedHashMap<>();
  private @Nullable DeathReporter reporter;

  /**
   * Creates a reporter that calls the factory later.
   *
   * @param timer runs a task after a delay, on another thread
   */
  LateReporter(Supplier<DeathReporter> factory, BiConsumer<Duration, Runnable> timer) {
    this.factory = factory;
    this.timer = timer;
  }

  @Override
  public void open(Log reporterLog) {
    log = reporterLog;
    reporterLog.obstacle(CONNECTING);
    timer.accept(MAX_DELAY, this::load);
  }

  @Override
  public void follow(OuterWatchdog.Watched watched) {
    if (watched.incarnation() != null && !joined) {
      joined = true;
      timer.accept(AFTER_JOINING, this::load);
    }
    if (watched.armed() && !armed) {
      armed = true;
      timer.accept(AFTER_ARMING, this::load);
    }
  }

  private void load() {
    var _ = opened.get();
  }

  private DeathReporter create() {
    DeathReporter created = factory.get();
    synchronized (this) {
      settings.forEach(created::set);
      reporter = created;
    }
    created.open(Objects.requireNonNull(log));
    return created;
  }

  @Override
  public synchronized void set(String name, String value) {
    if (reporter == null) {
      settings.put(name, value);
    } else {
      reporter.set(name, value);
    }
  }

  @Override
  public void explain(String how) {
    explanation = how; // The caller still has to announce the end, and must not wait for classes.
  }

  private DeathReporter explained() {
    DeathReporter ready = opened.get();
    String how = explanation;
    if (how != null) {
      ready.explain(how);
    }
    return ready;
  }

  @Override
  public String confirm(String incarnation, long giveUpAtNanos) {
    return explained().confirm(incarnation, giveUpAtNanos);
  }

  @Override
  public String confirm(String incarnation, LeaseDocument.Host host, long giveUpAtNanos) {
    return explained().confirm(incarnation, host, giveUpAtNanos);
  }

  @Override
  public synchronized void close() {
    if (reporter != null) {
      reporter.close();
    }
  }
}
