package io.pacekeeper.core.document;

import io.pacekeeper.api.internal.UserText;
import io.pacekeeper.core.document.ClaimNote.State;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One command of a person or a program, with its outcome. It is kept in an {@link ActionLog}, so it
 * outlasts the node or resource that it is about.
 *
 * @param id the same for all steps of the command
 * @param author who gave the command, when and how; its {@code what} is null
 * @param lastStep when the command wrote for the last time
 * @param deeds what it did apart from claims, in the words of its notes
 * @param requests the claims, moves and bans that it made or ended
 * @param omitted how many deeds and subjects of requests had no room
 * @param run whether it requested a run of a job
 * @param ending how it ended; null while it waits, and if its caller has vanished
 * @param outcome the last words that its caller got; empty if it did not wait
 */
public record OperatorAction(
    String id,
    ChangeNote author,
    Instant lastStep,
    List<String> deeds,
    List<Request> requests,
    int omitted,
    boolean run,
    @Nullable Ending ending,
    String outcome) {
  private static final int MAX_OUTCOME = 400;

  /** What the names of the fields and the times take, for an action and for each request. */
  private static final int FIELD_BYTES = 170;

  /**
   * Equal requests for several subjects.
   *
   * @param state what was claimed; null for a move or ban
   * @param subjects resources, groups or nodes, or {@link ClaimNote#CLUSTER}
   * @param ofJobs whether the subjects are jobs, whose disable is called a pause
   * @param owner the owner of the claim, or the id of the move's or ban's constraint
   * @param ended whether the request was ended, and not made
   */
  public record Request(
      @Nullable State state,
      List<String> subjects,
      boolean ofJobs,
      String owner,
      String reason,
      @Nullable Instant until,
      boolean ended) {
    public Request {
      subjects = List.copyOf(subjects);
    }

    public Request withSubjects(List<String> others) {
      return new Request(state, others, ofJobs, owner, reason, until, ended);
    }

    /** Returns about how many bytes it takes in the store. */
    public int bytes() {
      return FIELD_BYTES + size(Stream.concat(Stream.of(owner, reason), subjects.stream()));
    }
  }

  public OperatorAction {
    deeds = List.copyOf(deeds);
    requests = List.copyOf(requests);
    outcome = UserText.line(outcome, MAX_OUTCOME);
  }

  public Instant at() {
    return author.at();
  }

  public OperatorAction withOutcome(Ending how, String words) {
    return new OperatorAction(id, author, lastStep, deeds, requests, omitted, run, how, words);
  }

  /** Returns about how many bytes it takes in the store. */
  int bytes() {
    Stream<String> texts =
        Stream.of(id, author.by(), author.via(), String.valueOf(author.node()), outcome);
    return FIELD_BYTES
        + size(Stream.concat(texts, deeds.stream()))
        + requests.stream().mapToInt(Request::bytes).sum();
  }

  private static int size(Stream<String> texts) {
    return texts.mapToInt(text -> text.getBytes(StandardCharsets.UTF_8).length + 3).sum();
  }
}
