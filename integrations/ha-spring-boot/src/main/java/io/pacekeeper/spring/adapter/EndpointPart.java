package io.pacekeeper.spring.adapter;

import java.util.ArrayList;
import java.util.List;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.integration.dsl.IntegrationFlow;
import org.springframework.integration.endpoint.AbstractEndpoint;
import org.springframework.integration.endpoint.AbstractPollingEndpoint;

/**
 * An endpoint of Spring Integration. The stop of a poller neither waits for the message in hand nor
 * ends a poll of many messages, so each message passes the gate.
 */
final class EndpointPart extends Part {
  /** Whether it has consumer threads of Kafka, which stay inside the gate while they live. */
  private final boolean consumes;

  private EndpointPart(String name, AbstractEndpoint endpoint) {
    super(name, endpoint);
    if (endpoint instanceof AbstractPollingEndpoint poller) {
      // The first advice is the outermost, so a transaction ends inside it.
      List<Advice> chain = new ArrayList<>();
      chain.add((MethodInterceptor) this::poll);
      if (new DirectFieldAccessor(poller).getPropertyValue("adviceChain") instanceof List<?> own) {
        own.forEach(advice -> chain.add((Advice) advice));
      }
      poller.setAdviceChain(chain);
    }
    consumes = KAFKA && KafkaPart.guardContainersIn(name, endpoint, gate);
  }

  static @Nullable Part ofEndpoint(String name, Object bean) {
    if (bean instanceof IntegrationFlow) {
      throw new IllegalArgumentException(
          name
              + " is a flow, whose endpoints start by themselves: give its first endpoint a role, and name that");
    }
    return bean instanceof AbstractEndpoint endpoint ? new EndpointPart(name, endpoint) : null;
  }

  private @Nullable Object poll(MethodInvocation poll) throws Throwable {
    try {
      return gate.enter() ? poll.proceed() : null;
    } finally {
      gate.leave();
    }
  }

  @Override
  boolean startsInTheBackground() {
    return false;
  }

  @Override
  boolean works() {
    return super.works() && !(consumes && gate.isEmpty());
  }

  /** With a callback, an endpoint only logs a failure and then says that it does not run. */
  @Override
  void stop(Runnable callback) {
    lifecycle.stop();
    callback.run();
  }
}
