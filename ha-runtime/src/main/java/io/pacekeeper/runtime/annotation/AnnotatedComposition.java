package io.pacekeeper.runtime.annotation;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.MigrationPolicy;
import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceConstraints;
import io.pacekeeper.api.ResourceHandling;
import io.pacekeeper.api.ResourceNeeds;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.api.annotation.Clone;
import io.pacekeeper.api.annotation.Colocate;
import io.pacekeeper.api.annotation.Demote;
import io.pacekeeper.api.annotation.MigrateFrom;
import io.pacekeeper.api.annotation.MigrateTo;
import io.pacekeeper.api.annotation.Notify;
import io.pacekeeper.api.annotation.Promotable;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.StartAfter;
import io.pacekeeper.api.annotation.Ticket;
import io.pacekeeper.api.annotation.Utilization;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the annotations of a class say of its instances and of other resources: clones, promotions,
 * colocations and orders.
 */
record AnnotatedComposition(Class<?> type, AnnotatedMethods methods) {

  /** Returns how the resource is cloned, or null if it is not. */
  @Nullable ClonePolicy cloning() {
    Clone clone = type.getAnnotation(Clone.class);
    PromotionPolicy promotion = promotion();
    if (clone == null) {
      ClonePolicy usual = ClonePolicy.DEFAULTS;
      return promotion == null
          ? null
          : new ClonePolicy(
              usual.max(),
              usual.nodeMax(),
              usual.min(),
              usual.interleave(),
              usual.ordered(),
              usual.globallyUnique(),
              promotion);
    }
    if (clone.globallyUnique()) {
      methods.requireInstances();
    }
    return AnnotatedResource.at(
        type.getName() + ": @Clone",
        () ->
            new ClonePolicy(
                clone.max(),
                clone.nodeMax(),
                clone.min(),
                clone.interleave(),
                clone.ordered(),
                clone.globallyUnique(),
                promotion));
  }

  private @Nullable PromotionPolicy promotion() {
    Promotable promotable = type.getAnnotation(Promotable.class);
    Method promote = methods.promote();
    Method demote = methods.demote();
    if (promotable == null || promote == null || demote == null) {
      return null;
    }
    Promote up = promote.getAnnotation(Promote.class);
    Demote down = demote.getAnnotation(Demote.class);
    OperationDefinition promotes = operation(promote, "@Promote", up.timeout(), up.onFail());
    OperationDefinition demotes = operation(demote, "@Demote", down.timeout(), down.onFail());
    return AnnotatedResource.at(
        type.getName() + ": @Promotable",
        () -> new PromotionPolicy(promotable.max(), promotable.nodeMax(), promotes, demotes));
  }

  private static OperationDefinition operation(
      Method method, String annotation, String timeout, OnFail onFail) {
    return AnnotatedResource.at(
        AnnotatedMethods.name(method) + ": " + annotation,
        () -> new OperationDefinition(Durations.parse(timeout), onFail));
  }

  /** Returns the constraints between the resource and others. */
  ResourceConstraints constraints() {
    List<ColocationConstraint> colocations = new ArrayList<>();
    for (Colocate one : type.getAnnotationsByType(Colocate.class)) {
      colocations.add(
          AnnotatedResource.at(
              type.getName() + ": @Colocate",
              () -> new ColocationConstraint(one.with(), one.score(), one.role(), one.withRole())));
    }
    List<OrderConstraint> orders = new ArrayList<>();
    for (StartAfter one : type.getAnnotationsByType(StartAfter.class)) {
      boolean symmetrical = one.symmetrical() && one.kind() != OrderKind.SERIALIZE;
      orders.add(
          AnnotatedResource.at(
              type.getName() + ": @StartAfter",
              () -> new OrderConstraint(one.value(), one.kind(), symmetrical, one.role())));
    }
    List<TicketConstraint> tickets = new ArrayList<>();
    for (Ticket one : type.getAnnotationsByType(Ticket.class)) {
      tickets.add(
          AnnotatedResource.at(
              type.getName() + ": @Ticket",
              () -> new TicketConstraint(one.value(), one.lossPolicy(), one.role())));
    }
    return new ResourceConstraints(colocations, orders, tickets);
  }

  /** Returns whether the resource migrates and gets notifications. */
  ResourceHandling handling(MultipleActive multipleActive) {
    Method to = methods.migrateTo();
    Method from = methods.migrateFrom();
    Method notified = methods.notified();
    return new ResourceHandling(
        multipleActive,
        to == null || from == null
            ? null
            : new MigrationPolicy(
                timeout(to, "@MigrateTo", to.getAnnotation(MigrateTo.class).timeout()),
                timeout(from, "@MigrateFrom", from.getAnnotation(MigrateFrom.class).timeout())),
        notified == null
            ? null
            : timeout(notified, "@Notify", notified.getAnnotation(Notify.class).timeout()));
  }

  private static Duration timeout(Method method, String annotation, String timeout) {
    return operation(method, annotation, timeout, OnFail.RESTART).timeout();
  }

  /** Returns the needs of the resource. */
  ResourceNeeds needs(boolean allowUnhealthyNodes) {
    TreeMap<String, Integer> utilization = new TreeMap<>();
    for (Utilization one : type.getAnnotationsByType(Utilization.class)) {
      int amount =
          AnnotatedResource.at(
              type.getName() + ": @Utilization",
              () -> ResourceNeeds.requireAmount(one.name(), one.value()));
      if (utilization.put(one.name(), amount) != null) {
        throw new IllegalArgumentException(
            "%s: @Utilization: %s is declared twice: remove one of them"
                .formatted(type.getName(), one.name()));
      }
    }
    return new ResourceNeeds(utilization, allowUnhealthyNodes);
  }
}
