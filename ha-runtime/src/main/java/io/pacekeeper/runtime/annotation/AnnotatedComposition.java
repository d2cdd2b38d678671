package io.pacekeeper.runtime.annotation;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.MigrationPolicy;
import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceConstraints;
import io.pacekeeper.api.ResourceHandling;
import io.pacekeeper.api.ResourceNeeds;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.api.annotation.Clone;
import io.pacekeeper.api.annotation.Demote;
import io.pacekeeper.api.annotation.MigrateFrom;
import io.pacekeeper.api.annotation.MigrateTo;
import io.pacekeeper.api.annotation.Notify;
import io.pacekeeper.api.annotation.Promotable;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.Shards;
import io.pacekeeper.api.annotation.Ticket;
import io.pacekeeper.api.annotation.Utilization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the annotations of a class say of its instances and of other resources: clones, promotions,
 * colocations and orders.
 */
record AnnotatedComposition(Hierarchy types, AnnotatedMethods methods) {

  /** Returns how the resource is cloned, or null if it is not. */
  @Nullable ClonePolicy cloning() {
    Clone clone = types.one(Clone.class);
    PromotionPolicy promotion = promotion();
    Shards shards = types.one(Shards.class);
    if (shards != null) {
      String where = types.type().getName() + ": @Shards";
      if (clone != null || promotion != null) {
        throw new IllegalArgumentException(
            where + " cannot be combined with @Clone or @Promotable: remove one of them");
      }
      methods.requireInstances();
      return AnnotatedResource.at(where, () -> ClonePolicy.shards(shards.value(), shards.from()));
    }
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
              promotion,
              usual.sharded(),
              usual.from());
    }
    if (clone.globallyUnique()) {
      methods.requireInstances();
    }
    return AnnotatedResource.at(
        types.type().getName() + ": @Clone",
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
    Promotable promotable = types.one(Promotable.class);
    AnnotatedMethod promote = methods.promote();
    AnnotatedMethod demote = methods.demote();
    if (promotable == null || promote == null || demote == null) {
      return null;
    }
    Promote up = promote.method().getAnnotation(Promote.class);
    Demote down = demote.method().getAnnotation(Demote.class);
    OperationDefinition promotes = operation(promote, "@Promote", up.timeout(), up.onFail());
    OperationDefinition demotes = operation(demote, "@Demote", down.timeout(), down.onFail());
    return AnnotatedResource.at(
        types.type().getName() + ": @Promotable",
        () -> new PromotionPolicy(promotable.max(), promotable.nodeMax(), promotes, demotes));
  }

  private static OperationDefinition operation(
      AnnotatedMethod method, String annotation, String timeout, OnFail onFail) {
    return AnnotatedResource.at(
        method.name() + ": " + annotation,
        () -> new OperationDefinition(Durations.parse(timeout), onFail));
  }

  /** Returns the constraints between the resource and others. */
  ResourceConstraints constraints() {
    List<TicketConstraint> tickets = new ArrayList<>();
    for (Ticket one : types.all(Ticket.class, it -> List.of(it.value(), it.role()))) {
      tickets.add(
          AnnotatedResource.at(
              types.type().getName() + ": @Ticket",
              () -> new TicketConstraint(one.value(), one.lossPolicy(), one.role())));
    }
    return new ResourceConstraints(types.colocations(), types.orders(), tickets);
  }

  /** Returns whether the resource migrates and gets notifications. */
  ResourceHandling handling(MultipleActive multipleActive) {
    AnnotatedMethod to = methods.migrateTo();
    AnnotatedMethod from = methods.migrateFrom();
    AnnotatedMethod notified = methods.notified();
    return new ResourceHandling(
        multipleActive,
        to == null || from == null
            ? null
            : new MigrationPolicy(
                timeout(to, "@MigrateTo", to.method().getAnnotation(MigrateTo.class).timeout()),
                timeout(
                    from,
                    "@MigrateFrom",
                    from.method().getAnnotation(MigrateFrom.class).timeout())),
        notified == null
            ? null
            : timeout(
                notified, "@Notify", notified.method().getAnnotation(Notify.class).timeout()));
  }

  private static Duration timeout(AnnotatedMethod method, String annotation, String timeout) {
    return operation(method, annotation, timeout, OnFail.RESTART).timeout();
  }

  /** Returns the needs of the resource. */
  ResourceNeeds needs(boolean allowUnhealthyNodes) {
    TreeMap<String, Integer> utilization = new TreeMap<>();
    for (Utilization one : types.all(Utilization.class, Utilization::name)) {
      int amount =
          AnnotatedResource.at(
              types.type().getName() + ": @Utilization",
              () -> ResourceNeeds.requireAmount(one.name(), one.value()));
      if (utilization.put(one.name(), amount) != null) {
        throw new IllegalArgumentException(
            "%s: @Utilization: %s is declared twice: remove one of them"
                .formatted(types.type().getName(), one.name()));
      }
    }
    return new ResourceNeeds(utilization, allowUnhealthyNodes);
  }
}
