package io.synod.api.membership;

import io.synod.api.model.Configuration;
import io.synod.api.model.Role;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * The members that a cluster should have. The leader makes each candidate that answers a learner,
 * promotes learners until there are enough acceptors, exchanges an acceptor that has failed or is
 * no candidate for a learner, and removes learners that are no candidates. Immutable. It is checked
 * when it is set, with {@link Membership#want} or by a command of the state machine.
 *
 * <p>The number of auxiliaries stays. One that has failed is exchanged for a candidate with the
 * role auxiliary, or for a learner while no such spare answers. Proposers and passive acceptors
 * stay as they are. Once a candidate has the role auxiliary, the goal must also name the
 * auxiliaries that are to stay.
 *
 * @param candidates at most 32 processes, which need not run yet. Earlier
 *     ones get a free vote first. One with the role learner gets none. A member keeps its address
 * @param acceptors how many members have the role acceptor, at most 9;
 *     auxiliaries and passive acceptors do not count
 * @param replaceAfter for how long an acceptor may be silent: a second to a week, in milliseconds
 */
public record MemberGoal(List<Seat> candidates, int acceptors, Duration replaceAfter) {
  /** No goal: the members change only on request. */
  public static final MemberGoal NONE = new MemberGoal(List.of(), 0, Duration.ZERO);

  private static final int MAX_CANDIDATES = 32;
  private static final int MAX_ACCEPTORS = 9;
  private static final int MAX_SEAT_BYTES = 400;

  /**
   * A goal, and how far the cluster is from it, as one node knows. The leader knows most.
   *
   * @param waitsFor a sentence; empty if the goal is reached, or is {@link #NONE}
   */
  public record Progress(MemberGoal goal, Optional<String> waitsFor) {}

  /** Copies the list, and refuses missing parts. */
  public MemberGoal {
    candidates = List.copyOf(candidates);
    replaceAfter = replaceAfter.truncatedTo(ChronoUnit.MILLIS);
  }

  /** Whether this is {@link #NONE}. */
  public boolean isNone() {
    return equals(NONE);
  }

  /** Why no cluster takes this goal; empty if it is valid. */
  public Optional<String> validationError() {
    // The log applies these rules, so other ones need another level.
    long voters = candidates.stream().filter(seat -> seat.role() == Role.ACCEPTOR).count();
    if (isNone()) {
      return Optional.empty();
    } else if (candidates.size() > MAX_CANDIDATES || acceptors < 1 || acceptors > MAX_ACCEPTORS) {
      return Optional.of("a goal has 1 to " + MAX_ACCEPTORS + " acceptors, and at most "
          + MAX_CANDIDATES + " candidates");
    } else if (acceptors > voters) {
      return Optional.of("the goal wants " + acceptors + " acceptors, but only " + voters
          + " candidates may get that role");
    } else if (replaceAfter.toSeconds() < 1 || replaceAfter.compareTo(Duration.ofDays(7)) > 0) {
      return Optional.of("the time until an acceptor is replaced must be a second to a week");
    } else if (candidates.stream().map(Seat::id).distinct().count() < candidates.size()) {
      return Optional.of("two candidates have the same name");
    }
    return candidates.stream().filter(seat -> !mayBeCandidate(seat)).findFirst()
        .map(seat -> seat.id() + " cannot be a candidate: expected id@host:port, of at most "
            + MAX_SEAT_BYTES + " bytes, with the role acceptor, learner or auxiliary")
        .or(() -> new Configuration(candidates.stream().map(Seat::member).toList(), "")
            .validationError());
  }

  /** A goal is stored as the texts of its seats. */
  private static boolean mayBeCandidate(Seat seat) {
    try {
      return seat.isProcess() && Seat.parse(seat.toString()).equals(seat)
          && seat.role() != Role.PROPOSER && seat.role() != Role.PASSIVE
          && seat.toString().getBytes(StandardCharsets.UTF_8).length <= MAX_SEAT_BYTES;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
