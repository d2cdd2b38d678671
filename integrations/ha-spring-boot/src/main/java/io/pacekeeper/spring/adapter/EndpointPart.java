package io.pacekeeper.spring.adapter;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import org.springframework.integration.dsl.IntegrationFlow;
import org.springframework.integration.endpoint.AbstractEndpoint;
import org.springframework.integration.endpoint.AbstractPollingEndpoint;
import org.springframework.integration.gateway.MessagingGatewaySupport;
import org.springframework.util.ReflectionUtils;

/** An endpoint of Spring Integration that has no threads of which the starter knows. */
final class EndpointPart extends Part {
  private EndpointPart(String name, AbstractEndpoint endpoint) {
    super(name, endpoint);
  }

  /** Returns the part for any kind of endpoint, or null if the bean is none. */
  static @Nullable Part ofEndpoint(String name, Object bean) {
    if (bean instanceof IntegrationFlow) {
      throw new IllegalArgumentException(
          name
              + " is a flow, whose endpoints start by themselves: give its first endpoint a role, and name that");
    } else if (bean instanceof AbstractPollingEndpoint poller) {
      return new PollerPart(name, poller);
    } else if (bean instanceof AbstractEndpoint endpoint) {
      Set<Object> inner = Collections.newSetFromMap(new IdentityHashMap<>());
      collectLifecycles(endpoint, inner);
      Part listener = ListenerPart.of(name, endpoint, inner);
      return listener == null ? new EndpointPart(name, endpoint) : listener;
    }
    return null;
  }

  /** Endpoints have no getter for their container, and a gateway has it in an inner endpoint. */
  private static void collectLifecycles(Object endpoint, Set<Object> found) {
    ReflectionUtils.doWithFields(
        endpoint.getClass(),
        field -> {
          ReflectionUtils.makeAccessible(field);
          Object inner = field.get(endpoint);
          if (inner != null
              && found.add(targetOf(inner))
              && inner instanceof AbstractEndpoint
              && endpoint instanceof MessagingGatewaySupport) {
            collectLifecycles(inner, found);
          }
        },
        field -> SmartLifecycle.class.isAssignableFrom(field.getType()));
  }

  @Override
  void awaitStart() {
    requireRunning();
  }

  /** With a callback, an endpoint only logs a failure and then says that it does not run. */
  @Override
  void stop(Runnable callback) {
    lifecycle.stop();
    callback.run();
  }
}
