package io.pacekeeper.benchmarks.spring;

import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** A web application with one service, in three variants. Each has only its own libraries. */
final class WebApplication {
  /** Begins the line that has the {@link System#nanoTime} at which the service started. */
  static final String STARTED = "the service started at ";

  private WebApplication() {}

  static void startService() {
    System.out.println(STARTED + System.nanoTime());
  }

  /** Starts its service without asking anybody. */
  @EnableAutoConfiguration
  static final class Alone {
    static void main(String[] args) {
      SpringApplication.run(Alone.class, args);
    }

    @Bean
    ApplicationRunner service() {
      return _ -> startService();
    }
  }

  /** Starts its service when it is the leader. */
  @EnableAutoConfiguration
  static final class WithLatch {
    static void main(String[] args) {
      SpringApplication.run(WithLatch.class, args);
    }

    @Bean(initMethod = "start")
    CuratorFramework curator(Environment settings) {
      return CuratorFrameworkFactory.newClient(
          settings.getRequiredProperty("pacekeeper.servers"), new ExponentialBackoffRetry(1000, 3));
    }

    @Bean
    LeaderLatch latch(CuratorFramework curator) {
      LeaderLatch latch = new LeaderLatch(curator, "/latch");
      latch.addListener(
          new LeaderLatchListener() {
            @Override
            public void isLeader() {
              startService();
            }

            @Override
            public void notLeader() {}
          });
      return latch;
    }

    /** A service needs the other beans, so it must not start before all of them exist. */
    @Bean
    ApplicationRunner election(LeaderLatch latch) {
      return _ -> latch.start();
    }
  }

  /** Leaves its service to Pacekeeper. */
  @EnableAutoConfiguration
  static final class WithPacekeeper {
    static void main(String[] args) {
      SpringApplication.run(WithPacekeeper.class, args);
    }

    @Bean
    Ledger ledger() {
      return new Ledger();
    }
  }

  /** The service for Pacekeeper. */
  @HaResource("ledger")
  public static class Ledger {
    /** Reports the start. */
    @Start
    public void start() {
      startService();
    }

    /** Has nothing to stop. */
    @Stop
    public void stop() {}
  }
}
