package io.pacekeeper.runtime.admin;

import io.pacekeeper.api.admin.Change;
import io.pacekeeper.core.admin.AddClaim;
import io.pacekeeper.core.admin.AskNodes;
import io.pacekeeper.core.admin.BanResource;
import io.pacekeeper.core.admin.EndClaims;
import io.pacekeeper.core.admin.MoveResource;
import io.pacekeeper.core.admin.RunJob;
import io.pacekeeper.core.admin.SetTicket;
import io.pacekeeper.core.admin.Switchover;
import io.pacekeeper.core.admin.Verb;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The kinds of {@link Change}. Each is a verb, and its options create another verb. */
final class Changes {
  private Changes() {}

  private interface OfVerb extends Change {
    Administration admin();

    Verb verb();

    @Override
    default List<String> preview() {
      return admin().preview(verb());
    }

    @Override
    default Outcome apply() {
      return admin().run(verb(), null);
    }

    @Override
    default Outcome applyAndWait(Duration timeout) {
      return admin().run(verb(), Objects.requireNonNull(timeout, "timeout"));
    }

    @Override
    default CompletionStage<Outcome> applyAsync() {
      return admin().start(verb(), null);
    }

    @Override
    default CompletionStage<Outcome> applyAndWaitAsync(Duration timeout) {
      return admin().start(verb(), Objects.requireNonNull(timeout, "timeout"));
    }
  }

  record Plain(Administration admin, Verb verb) implements OfVerb {}

  record OfMove(Administration admin, MoveResource verb) implements OfVerb, Change.Move {
    @Override
    public Change sticky() {
      return new Plain(admin, new MoveResource(verb.resource(), verb.node(), true, null));
    }

    @Override
    public Change sticky(Duration length) {
      return new Plain(admin, new MoveResource(verb.resource(), verb.node(), true, given(length)));
    }
  }

  record OfSwitchover(Administration admin, Switchover verb) implements OfVerb, Change.Move {
    @Override
    public Change sticky() {
      return new Plain(admin, new Switchover(verb.resource(), verb.node(), true, null));
    }

    @Override
    public Change sticky(Duration length) {
      return new Plain(admin, new Switchover(verb.resource(), verb.node(), true, given(length)));
    }
  }

  record OfBan(Administration admin, BanResource verb) implements OfVerb, Change.Ban {
    @Override
    public Change lasting(Duration length) {
      return new Plain(admin, new BanResource(verb.resource(), verb.node(), given(length)));
    }
  }

  record OfHold(Administration admin, AddClaim verb) implements OfVerb, Change.Hold {
    @Override
    public Hold because(String reason) {
      return with(verb.owner(), reason, verb.length());
    }

    @Override
    public Hold lasting(Duration length) {
      return with(verb.owner(), verb.reason(), given(length));
    }

    @Override
    public Hold ownedBy(String owner) {
      return with(given(owner), verb.reason(), verb.length());
    }

    private Hold with(@Nullable String owner, String reason, @Nullable Duration length) {
      return new OfHold(admin, new AddClaim(verb.state(), verb.names(), owner, reason, length));
    }
  }

  record OfRelease(Administration admin, EndClaims verb) implements OfVerb, Change.Release {
    @Override
    public Change ownedBy(String owner) {
      return new Plain(admin, new EndClaims(verb.state(), verb.names(), given(owner), false));
    }

    @Override
    public Change ofEverybody() {
      return new Plain(admin, new EndClaims(verb.state(), verb.names(), null, true));
    }
  }

  record OfCleanup(Administration admin, AskNodes verb) implements OfVerb, Change.Cleanup {
    @Override
    public Change on(String node) {
      return new Plain(admin, AskNodes.cleanup(verb.resource(), given(node)));
    }
  }

  record OfRun(Administration admin, RunJob verb) implements OfVerb, Change.Run {
    @Override
    public Change due(Instant dueTime) {
      return new Plain(admin, verb.ofOpen(given(dueTime)));
    }

    @Override
    public Change open() {
      return new Plain(admin, verb.ofOpen(null));
    }
  }

  record OfTicket(Administration admin, SetTicket verb) implements OfVerb, Change.Ticket {
    @Override
    public Change forced() {
      return new Plain(admin, new SetTicket(verb.ticket(), verb.wanted(), true));
    }
  }

  /** A verb takes null as "no limit" or "all", which a caller cannot have meant. */
  private static <T> T given(T option) {
    return Objects.requireNonNull(option, "an option of a change must not be null");
  }
}
