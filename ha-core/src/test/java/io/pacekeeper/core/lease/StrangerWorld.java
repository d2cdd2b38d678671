package io.pacekeeper.core.lease;

import static io.pacekeeper.core.lease.PromiseTerms.ago;
import static io.pacekeeper.core.lease.PromiseTerms.inTicks;
import static io.pacekeeper.core.lease.PromiseTerms.limitWaitedFor;
import static io.pacekeeper.core.lease.PromiseTerms.stored;
import static io.pacekeeper.core.lease.PromiseTerms.ticks;

import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseAge;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Witnesses;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One moment of a holder, its witness, and a stranger that looks for a proof with {@link
 * LeaseObservation}. The stranger's JVM may be replaced at any time by one on any machine.
 *
 * <p>Rounds take no time, and clocks agree, so there is no margin: {@link PromiseWorld} has both.
 */
final class StrangerWorld implements LeaseExplorer.World<StrangerWorld> {
  /** What the stranger may wrongly take for a proof. */
  enum FalseProof {
    NONE,
    LAPSED_LEASE_OF_THE_WITNESS,
    WITNESS_REVOKED_TOO_EARLY,
    WITNESS_REVOKED_WITHOUT_COMPARING,
    STOP_THAT_HAS_ONLY_BEGUN,
    BOOT_OF_ANOTHER_MACHINE,
    RESTART_WITHOUT_A_REBOOT,
    AGE_OF_AN_EARLIER_VERSION,
    AGES_THAT_OVERLAP_ARE_ADDED
  }

  private static final int LENGTH = 2;
  private static final int LIMIT = 7;
  private static final Machine FIRST_BOOT = new Machine("board", "first", "");
  private static final Machine REBOOTED = new Machine("board", "second", "");
  private static final Machine ELSEWHERE = new Machine("other", "other", "");
  private static final LeaseDocument WITNESS = held("witness");
  private static final LeaseDocument LEASE =
      held("holder")
          .with(
              new Witnesses(
                  limitWaitedFor(LIMIT), Map.of("witness", "witness"), Set.of(), FIRST_BOOT, ""));
  private static final Stored STORED = stored(LEASE);

  private final FalseProof flaw;
  private int validity = LENGTH;
  private int versionAge;
  private boolean rebooted;
  private int witnessValidity = LENGTH;
  private boolean revokingWitness;
  private boolean witnessIsOver;
  private int notedAge;
  private boolean noteIsCurrent;

  // What the stranger has observed. Without a proof, its age is -1.
  private int seenAge;
  private int longestWait = LIMIT;
  private int proofAge = -1;

  StrangerWorld(FalseProof flaw) {
    this.flaw = flaw;
  }

  private static LeaseDocument held(String name) {
    return new LeaseDocument(LeaseDocument.State.HELD, name, ticks(LENGTH), Duration.ZERO);
  }

  boolean mayRevoke() {
    return seen().hasLapsed(0);
  }

  @Override
  public boolean isBroken() {
    return validity > 0 && mayRevoke();
  }

  @Override
  public void next(BiConsumer<String, StrangerWorld> to) {
    long code = code();
    BiConsumer<String, Consumer<StrangerWorld>> step =
        (name, change) -> {
          StrangerWorld copy = decode(code);
          change.accept(copy);
          to.accept(name, copy);
        };
    step.accept("tick", StrangerWorld::tick);
    step.accept("the holder's machine reboots", StrangerWorld::reboot);
    if (!rebooted) {
      step.accept("the holder renews", StrangerWorld::renew);
    }
    if (validity > 0 && witnessValidity > 0) {
      step.accept("a round", w -> w.validity = Math.min(LENGTH, LIMIT - versionAge));
    }
    if (!witnessIsOver) {
      ofTheWitness(step);
    }
    step.accept("the stranger reads", StrangerWorld::read);
    step.accept("the stranger notes the age", StrangerWorld::note);
    step.accept(
        "a JVM starts on the holder's machine",
        w ->
            w.start(
                rebooted || flaw == FalseProof.RESTART_WITHOUT_A_REBOOT ? REBOOTED : FIRST_BOOT));
    step.accept(
        "a JVM starts elsewhere",
        w -> w.start(flaw == FalseProof.BOOT_OF_ANOTHER_MACHINE ? REBOOTED : ELSEWHERE));
  }

  private void ofTheWitness(BiConsumer<String, Consumer<StrangerWorld>> step) {
    step.accept(
        "the witness renews",
        w -> {
          w.witnessValidity = LENGTH;
          w.revokingWitness &= flaw == FalseProof.WITNESS_REVOKED_WITHOUT_COMPARING;
        });
    step.accept(
        "the stop of the witness is confirmed",
        w -> {
          w.witnessIsOver = true;
          w.witnessValidity = flaw == FalseProof.STOP_THAT_HAS_ONLY_BEGUN ? witnessValidity : 0;
        });
    if (hasWitnessLapsed() || flaw == FalseProof.WITNESS_REVOKED_TOO_EARLY) {
      step.accept("the stranger revokes the witness", w -> w.revokingWitness = true);
    }
    if (revokingWitness) {
      step.accept("the revocation arrives", w -> w.witnessIsOver = true);
    }
  }

  private boolean hasWitnessLapsed() {
    return LeaseObservation.of(null, stored(WITNESS), Duration.ZERO, ago(LENGTH - witnessValidity))
        .hasLapsed(0);
  }

  private void tick() {
    validity = Math.max(0, validity - 1);
    witnessValidity = Math.max(0, witnessValidity - 1);
    versionAge = Math.min(LIMIT, versionAge + 1);
    seenAge = Math.min(longestWait, seenAge + 1);
    proofAge = proofAge < 0 ? proofAge : Math.min(LENGTH, proofAge + 1);
  }

  private void reboot() {
    rebooted = true;
    validity = 0;
  }

  private void renew() {
    validity = LENGTH;
    versionAge = 0;
    noteIsCurrent &= flaw == FalseProof.AGE_OF_AN_EARLIER_VERSION;
    start(Machine.UNKNOWN);
  }

  private void start(Machine machine) {
    keep(LeaseObservation.of(null, STORED, Duration.ZERO, 0).onMachine(LEASE, machine));
  }

  private void read() {
    boolean over =
        witnessIsOver || (flaw == FalseProof.LAPSED_LEASE_OF_THE_WITNESS && hasWitnessLapsed());
    Stored witness = stored(over ? WITNESS.revoked(0) : WITNESS);
    LeaseAge age =
        new LeaseAge("holder", STORED.modified() - (noteIsCurrent ? 0 : 1), ticks(notedAge));
    long readAt = flaw == FalseProof.AGES_THAT_OVERLAP_ARE_ADDED ? ago(seenAge) : 0;
    keep(
        seen()
            .withEndedWitnesses(STORED, key -> witness, 0)
            .withNotedAge(STORED, FencingDocument.EMPTY.withLeaseAge(age), readAt));
  }

  private void note() {
    notedAge =
        Math.min(LIMIT, inTicks(Objects.requireNonNull(seen().age(STORED, 0)).atLeast().toNanos()));
    noteIsCurrent = true;
  }

  private LeaseObservation seen() {
    return new LeaseObservation(
        STORED.created(),
        STORED.version(),
        ago(seenAge),
        ticks(LENGTH).toNanos(),
        ticks(longestWait).toNanos(),
        proofAge < 0 ? null : ago(proofAge));
  }

  private void keep(LeaseObservation seen) {
    Long proof = seen.promisedByNanos();
    seenAge = inTicks(-seen.sinceNanos());
    longestWait = inTicks(seen.longestWaitNanos());
    proofAge = proof == null ? -1 : inTicks(-proof);
  }

  @Override
  public long code() {
    Digits digits = Digits.writing();
    exchange(digits);
    return digits.number();
  }

  StrangerWorld decode(long code) {
    StrangerWorld world = new StrangerWorld(flaw);
    world.exchange(Digits.reading(code));
    return world;
  }

  private void exchange(Digits digits) {
    validity = digits.digit(validity, LENGTH + 1);
    versionAge = digits.digit(versionAge, LIMIT + 1);
    rebooted = digits.flag(rebooted);
    witnessValidity = digits.digit(witnessValidity, LENGTH + 1);
    revokingWitness = digits.flag(revokingWitness);
    witnessIsOver = digits.flag(witnessIsOver);
    notedAge = digits.digit(notedAge, LIMIT + 1);
    noteIsCurrent = digits.flag(noteIsCurrent);
    seenAge = digits.digit(seenAge, LIMIT + 1);
    longestWait = digits.digit(longestWait, LIMIT + 1);
    proofAge = digits.digit(proofAge + 1, LENGTH + 2) - 1;
  }
}
