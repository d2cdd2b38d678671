package io.pacekeeper.spring.adapter;

import io.pacekeeper.api.Activation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.integration.endpoint.AbstractEndpoint;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.AbstractLeaderEvent;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.integration.support.SmartLifecycleRoleController;
import org.springframework.integration.support.context.NamedComponent;
import org.springframework.util.ClassUtils;

/** A role of Spring Integration, for which the cluster takes the place of the leader initiator. */
final class LeaderRole {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderRole.class);

  private final String role;
  private final ConfigurableApplicationContext context;
  private final Collection<SmartLifecycleRoleController> controllers;
  private IdentityHashMap<Object, Part> members = new IdentityHashMap<>();
  private @Nullable Leadership granted;

  LeaderRole(String role, ConfigurableApplicationContext context) {
    this.role = role;
    this.context = context;
    this.controllers =
        BeanFactoryUtils.beansOfTypeIncludingAncestors(context, SmartLifecycleRoleController.class)
            .values();
    context.addApplicationListener(new OtherInitiators());
    addForgottenEndpoints();
    List<String> known = controllers.stream().flatMap(one -> one.getRoles().stream()).toList();
    if (!known.isEmpty() && !known.contains(role)) {
      LOG.warn(
          "No endpoint has the role '{}', so it only has events: check whether you meant one of {}",
          role,
          known);
    }
  }

  /** The inbound gateway for JMS takes a role, but does not tell the controller. */
  private void addForgottenEndpoints() {
    List<Object> known = parts().stream().map(part -> Part.targetOf(part.lifecycle)).toList();
    for (AbstractEndpoint endpoint :
        context.getBeansOfType(AbstractEndpoint.class, false, false).values()) {
      if (role.equals(endpoint.getRole()) && !known.contains(Part.targetOf(endpoint))) {
        controllers.stream().findFirst().ifPresent(one -> one.addLifecycleToRole(role, endpoint));
      }
    }
  }

  /** Not refused, because the method may listen to another role, or only log. */
  static void warnIfItListens(Method async) {
    EventListener listener = AnnotatedElementUtils.findMergedAnnotation(async, EventListener.class);
    Class<?>[] events =
        listener == null || listener.classes().length == 0
            ? async.getParameterTypes()
            : listener.classes();
    if (Stream.of(events).anyMatch(AbstractLeaderEvent.class::isAssignableFrom)) {
      LOG.warn(
          "{} has @Async, so another node may get the role before it has returned: remove @Async",
          ClassUtils.getQualifiedMethodName(async));
    }
  }

  /** Returns the members of this moment: flows can be added to a running application. */
  List<Part> parts() {
    IdentityHashMap<Object, Part> now = new IdentityHashMap<>();
    List<Part> parts = new ArrayList<>();
    for (SmartLifecycleRoleController controller : controllers) {
      // getRoles() also fetches those that were added by name. No method returns them.
      if (controller.getRoles().contains(role)
          && new DirectFieldAccessor(controller).getPropertyValue("lifecycles")
              instanceof Map<?, ?> roles
          && roles.get(role) instanceof List<?> found) {
        for (Object member : found.toArray()) {
          Part part = members.computeIfAbsent(member, this::partOf);
          now.put(member, part);
          parts.add(part);
        }
      }
    }
    members = now;
    return parts;
  }

  private Part partOf(Object member) {
    String name =
        member instanceof NamedComponent named
            ? named.getComponentName()
            : member.getClass().getName();
    Part part = Part.of(name + " of the role " + role, (SmartLifecycle) member);
    if (granted != null) {
      part.allow();
    }
    return part;
  }

  /** Starts the members of the role. */
  interface Start {
    void run() throws InterruptedException;
  }

  /** Starts the members when it is the turn of the controller of roles among the listeners. */
  void grant(Activation activation, Start members) throws InterruptedException {
    Leadership leadership = new Leadership(role, activation);
    granted = leadership;
    // It runs once, and keeps its failure until all listeners have heard the event.
    FutureTask<Boolean> start =
        new FutureTask<>(() -> {
          members.run();
          return true;
        });
    publish(new OnGrantedEvent(this, leadership, role), start);
    start.run();
    try {
      start.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof InterruptedException timeout) {
        throw timeout;
      }
      throw new IllegalStateException(
          "the role " + role + " has not started: " + e.getCause(), e.getCause());
    }
  }

  void revoke() {
    if (granted != null) {
      publish(new OnRevokedEvent(this, granted, role), () -> {});
      granted = null;
    }
  }

  /**
   * The application's own multicaster may call listeners later, or swallow their exceptions. The
   * controller of roles is left out: it hides failures, and would wait for a silent broker.
   */
  private void publish(ApplicationEvent event, Runnable inPlaceOfTheController) {
    for (ApplicationContext at = context;
        at instanceof AbstractApplicationContext one;
        at = one.getParent()) {
      SimpleApplicationEventMulticaster direct =
          new SimpleApplicationEventMulticaster(one.getBeanFactory()) {
            @Override
            protected void invokeListener(ApplicationListener<?> listener, ApplicationEvent same) {
              if (listener instanceof SmartLifecycleRoleController) {
                inPlaceOfTheController.run();
              } else {
                super.invokeListener(listener, same);
              }
            }
          };
      List.copyOf(one.getApplicationListeners()).forEach(direct::addApplicationListener);
      for (String name : one.getBeanNamesForType(ApplicationListener.class, true, false)) {
        direct.addApplicationListenerBean(name);
      }
      direct.multicastEvent(event);
    }
  }

  private record Leadership(String role, Activation activation) implements Context {
    @Override
    public boolean isLeader() {
      return activation.isValid();
    }

    @Override
    public void yield() {
      activation.release();
    }

    @Override
    public String getRole() {
      return role;
    }
  }

  /**
   * Keeps the events of a second election from the other listeners. Initiators log the exception.
   */
  private final class OtherInitiators implements ApplicationListener<AbstractLeaderEvent>, Ordered {
    @Override
    public void onApplicationEvent(AbstractLeaderEvent event) {
      if (role.equals(event.getRole()) && !(event.getSource() instanceof LeaderRole)) {
        throw new IllegalStateException(
            "the cluster grants the role '%s', but %s elects a leader for it, too: remove that initiator"
                .formatted(role, event.getSource().getClass().getName()));
      }
    }

    @Override
    public boolean supportsAsyncExecution() {
      return false;
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }
  }
}
