package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.spring.OrderBook.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.integration.channel.DirectChannel;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.endpoint.AbstractEndpoint;
import org.springframework.integration.endpoint.SourcePollingChannelAdapter;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.support.PeriodicTrigger;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * One instance of an application with the resource "orders". The test starts and stops that as a
 * node does. A stop that throws or is late, for which a node halts its JVM, fails the test.
 */
final class Instance {
  static final Duration STOP_TIMEOUT = OperationDefinition.DEFAULT_TIMEOUT;

  final String name;
  final String queue;
  final int port;
  final OrderBook book;

  private final Set<Thread> hadTheOrderInHand = ConcurrentHashMap.newKeySet();
  private final Resource resource;
  private AnnotationConfigApplicationContext context;
  private Runnable lateChange = () -> {};
  private ResourceAgent agent;
  private volatile boolean active;
  private volatile Instant stopEnds;

  Instance(
      String name,
      String queue,
      int port,
      OrderBook book,
      Contexts contexts,
      Consumer<Instance> beans) {
    this.name = name;
    this.queue = queue;
    this.port = port;
    this.book = book;
    contexts.start(fresh -> {
      context = fresh;
      set("queue=" + queue);
      bean("instance", this);
      beans.accept(this);
    });
    resource = contexts.resources().get(contexts.resources().size() - 1);
    lateChange.run();
  }

  /** Makes a change when the context has started, before the resource does. */
  void onceStarted(Runnable change) {
    lateChange = change;
  }

  AnnotationConfigApplicationContext context() {
    return context;
  }

  void set(String property) {
    TestPropertyValues.of(property).applyTo(context);
  }

  @SuppressWarnings("unchecked")
  <T> T bean(String id, T bean) {
    context.registerBean(id, (Class<T>) bean.getClass(), () -> bean);
    return bean;
  }

  @EnableIntegration
  static class Integration {}

  /**
   * Makes the resource a role with this endpoint, and returns the channel that leads to the book.
   */
  DirectChannel role(AbstractEndpoint endpoint) {
    context.register(Integration.class);
    set("pacekeeper.resources.orders.role=leader");
    bean("endpoint", endpoint).setRole("leader");
    DirectChannel channel = bean("received", new DirectChannel());
    channel.subscribe(message -> receive((String) message.getPayload()));
    return channel;
  }

  SourcePollingChannelAdapter poller(org.springframework.integration.core.MessageSource<?> source) {
    var poller = new SourcePollingChannelAdapter();
    poller.setSource(source);
    poller.setTrigger(new PeriodicTrigger(Duration.ofMillis(20)));
    poller.setOutputChannel(role(poller));
    return poller;
  }

  void start() throws Exception {
    active = true;
    stopEnds = null;
    agent = resource.newAgent();
    agent.start(
        (Activation)
            java.lang.reflect.Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Activation.class},
                (proxy, method, arguments) -> {
                  assertThat(method.getName()).isEqualTo("stopTimeLeft");
                  return Optional.ofNullable(stopEnds)
                      .map(end -> Duration.between(Instant.now(), end));
                }));
  }

  boolean monitor() throws Exception {
    return agent.monitor();
  }

  CompletableFuture<Void> beginStop(Duration timeout) {
    stopEnds = Instant.now().plus(timeout);
    return CompletableFuture.runAsync(
            () -> {
              try {
                agent.stop();
              } catch (Exception e) {
                throw new CompletionException(e);
              }
              active = false;
            },
            task -> new Thread(task, "stop of " + queue).start())
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  void stop() {
    beginStop(STOP_TIMEOUT).join();
  }

  void receive(String order) {
    receive(List.of(order));
  }

  void receive(List<String> orders) {
    requireActive("a call begins");
    if (orders.contains(OrderBook.IN_HAND)) {
      hadTheOrderInHand.add(Thread.currentThread());
      book.holdAt(Place.LISTENER);
      if (book.place == Place.REBALANCE || book.place == Place.RETRY) {
        book.busy.countDown();
      }
      if (book.place == Place.ERROR_HANDLER
          || (book.place == Place.ERROR_HANDLER_THAT_THROWS && book.busy.getCount() > 0)
          || (book.place == Place.RETRY && name.equals("node1"))) {
        throw new IllegalStateException("planted");
      }
    }
    book.booked.addAll(orders);
    requireActive("a call ends");
  }

  /** The error handler, which books the order that has failed. */
  void recover() {
    pass(Place.ERROR_HANDLER);
    book.booked.add(OrderBook.IN_HAND);
  }

  void pass(Place place) {
    book.holdAt(place);
    requireActive(place + " ends");
  }

  /** Returns transactions of a real database, whose commit can take long. */
  PlatformTransactionManager database() {
    return new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")) {
      @Override
      protected void doCommit(DefaultTransactionStatus status) {
        if (hadTheOrderInHand.remove(Thread.currentThread())) {
          pass(Place.COMMIT);
        }
        super.doCommit(status);
      }
    };
  }

  /** Returns a pool that has no thread to spare. */
  ThreadPoolTaskExecutor pool(int size) {
    var pool = new ThreadPoolTaskExecutor();
    pool.setCorePoolSize(size);
    pool.setMaxPoolSize(size);
    pool.setDaemon(true);
    pool.setAllowCoreThreadTimeOut(true);
    pool.initialize();
    return pool;
  }

  private void requireActive(String what) {
    if (!active) {
      book.faults.add(what + " on " + name + ", where the resource is not active");
    }
  }
}
