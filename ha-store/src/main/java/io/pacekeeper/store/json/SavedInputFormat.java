package io.pacekeeper.store.json;

import com.google.common.collect.Maps;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.DefinitionChanges;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.SchedulerInput;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.scheduler.SchedulerDecision;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.scheduler.Transition.Action;
import io.pacekeeper.core.scheduler.Transition.FenceAction;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import io.pacekeeper.runtime.SavedInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Writes and reads a run of the scheduler as JSON, with the documents that it decided from. It
 * leaves out what could be secret and does not affect the decision: the fencing devices, the
 * parameters of agents, and the messages of failed services.
 */
public final class SavedInputFormat {
  private static final String TYPE = "scheduler-input";
  private static final int FORMAT = 1;
  private static final String FENCE = "fence";
  private static final int MAX_BYTES = 32 << 20;
  private static final int MAX_DEPTH = 64;

  /** Enough for a few thousand resources on a few dozen nodes. */
  private static final int MAX_TOKENS = 2_000_000;

  private SavedInputFormat() {}

  /** Returns the JSON of a run. */
  public static byte[] write(SavedInput saved) {
    SchedulerDecision decision = saved.decision();
    SchedulerInput input = decision.input();
    JsonWriter out =
        JsonWriter.empty()
            .text("type", TYPE)
            .number("format", FORMAT)
            .text("cluster", saved.cluster())
            .text("node", decision.node())
            .text("version", saved.version())
            .text("at", input.now())
            .text("order", decision.order())
            .object("config", document(withoutFencing(input.config())))
            .object("directives", document(input.directives()))
            .objects("nodes", input.nodes(), SavedInputFormat::facts)
            .textArray("restless", input.restless())
            .object("decided", decided(decision.decided()));
    return DocumentFormat.bytes(out.node());
  }

  private static JsonWriter document(Document document) {
    return JsonWriter.of(DocumentFormat.write(document));
  }

  private static ConfigDocument withoutFencing(ConfigDocument config) {
    SortedMap<String, Application> applications = new TreeMap<>(config.applications());
    // No decision reads the refusals.
    applications.replaceAll((name, of) ->
        new Application(
            of.version(),
            Maps.transformValues(of.resources(), SavedInputFormat::withoutParameters),
            FencingDefinition.NONE,
            of.properties(),
            of.withheld(),
            /* refused= */ Map.of()));
    return config.withApplications(applications);
  }

  private static ResourceDefinition withoutParameters(ResourceDefinition definition) {
    AgentDefinition agent = definition.agent();
    return agent == null
        ? definition
        : DefinitionChanges.withAgent(definition, new AgentDefinition(agent.name()));
  }

  private static void facts(JsonWriter out, NodeFacts facts) {
    out.word("membership", facts.membership()).flag("leaving", facts.leaving(), false);
    if (facts.node() != null) {
      out.object("node", document(facts.node()));
    }
    if (facts.member() != null) {
      out.object(
          "member", document(facts.member().withoutDevices().withPublished(new TreeMap<>())));
    }
    out.objects(
        "resources",
        facts.resources(),
        (each, state) -> OperationFormats.state(each, withoutMessage(state)));
    OperationFormats.released(out, facts.released());
    out.textArray("restarting", facts.restarting());
  }

  /** The message of a failure may hold a secret. */
  private static ResourceState withoutMessage(ResourceState state) {
    Failure failure = state.failure();
    return failure == null
        ? state
        : new ResourceState(
            state.phase(),
            state.token(),
            state.failcount(),
            new Failure(
                failure.operation(),
                failure.onFail(),
                failure.timedOut(),
                "",
                failure.at(),
                failure.retry()),
            state.since(),
            state.promotion(),
            state.lockedSince(),
            state.delayed(),
            state.leftRunning(),
            state.outdated(),
            state.unproven(),
            state.failedAfter());
  }

  private static JsonWriter decided(Transition transition) {
    return JsonWriter.empty()
        .array("actions", transition.actions(), SavedInputFormat::action)
        .texts("assignment", transition.assignment())
        .text("recheckAt", transition.recheckAt())
        .number("engineRuns", transition.enginePasses(), 0);
  }

  private static void action(JsonWriter out, Action action) {
    if (action instanceof ResourceAction it) {
      out.word("operation", it.operation())
          .text("resource", it.resource())
          .flag("locks", it.locks(), false)
          .flag("migrates", it.migrates(), false)
          .flag("whenIdle", it.whenIdle(), false);
    } else {
      out.text("operation", FENCE);
    }
    out.text("node", action.node())
        .numberArray("after", action.after())
        .text("reason", action.reason());
  }

  /**
   * Reads a saved run. The stream is left open.
   *
   * @throws IllegalArgumentException if it cannot be understood, with the reason in one sentence
   *     that begins with "it"
   * @throws IOException if the stream fails
   */
  public static SavedInput read(InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(MAX_BYTES + 1);
    if (bytes.length > MAX_BYTES) {
      throw new IllegalArgumentException("it is longer than " + (MAX_BYTES >> 20) + " MB");
    }
    try {
      DocumentFormat.requireWithin(bytes, MAX_DEPTH, MAX_TOKENS);
      return read(JsonReader.of(DocumentFormat.parse(bytes)));
    } catch (RuntimeException e) {
      throw new IllegalArgumentException(DocumentFormat.problem(e), e);
    }
  }

  private static SavedInput read(JsonReader fields) {
    DocumentFormat.requireType(fields, TYPE, FORMAT);
    SchedulerInput input =
        new SchedulerInput(
            document(fields.object("config"), "config", Kind.CONFIG, ConfigDocument.class),
            document(
                fields.object("directives"),
                "directives",
                Kind.DIRECTIVES,
                DirectivesDocument.class),
            fields.objects("nodes", SavedInputFormat::facts),
            fields.instant("at"),
            new TreeSet<>(fields.textArray("restless")));
    SchedulerDecision decision =
        new SchedulerDecision(
            fields.text("node"),
            input,
            decided(fields.object("decided")),
            fields.textOrNull("order"));
    return new SavedInput(fields.text("cluster"), fields.text("version"), decision);
  }

  /** Reads a document, and adds its location to any error. */
  private static <D extends Document> D document(
      JsonReader fields, String where, Kind kind, Class<D> type) {
    try {
      return type.cast(DocumentFormat.read(kind, fields));
    } catch (RuntimeException e) {
      throw new IllegalArgumentException("in its " + where + " " + e.getMessage(), e);
    }
  }

  private static NodeFacts facts(String node, JsonReader fields) {
    JsonReader settings = fields.objectOrNull("node");
    JsonReader member = fields.objectOrNull("member");
    String where = "node " + node;
    return new NodeFacts(
        fields.word("membership", Membership.class),
        settings == null ? null : document(settings, where, Kind.NODE, NodeDocument.class),
        member == null ? null : document(member, where, Kind.MEMBER, MemberDocument.class),
        fields.flag("leaving", false),
        fields.objects("resources", (name, state) -> OperationFormats.state(state)),
        OperationFormats.released(fields),
        Set.copyOf(fields.textArray("restarting")));
  }

  private static Transition decided(JsonReader fields) {
    List<Action> actions = new ArrayList<>();
    for (JsonReader each : fields.array("actions", action -> action)) {
      actions.add(action(actions.size(), each));
    }
    return new Transition(
        List.copyOf(actions),
        fields.texts("assignment"),
        fields.instantOrNull("recheckAt"),
        (int) fields.number("engineRuns", 0));
  }

  private static Action action(int id, JsonReader fields) {
    String operation = fields.text("operation");
    String node = fields.text("node");
    List<Integer> after = fields.integerArray("after");
    String reason = fields.text("reason");
    return operation.equals(FENCE)
        ? new FenceAction(id, node, after, reason)
        : new ResourceAction(
            id,
            fields.word("operation", Operation.class),
            fields.text("resource"),
            node,
            after,
            reason,
            fields.flag("locks", false),
            fields.flag("migrates", false),
            fields.flag("whenIdle", false));
  }
}
