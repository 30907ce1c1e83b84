package io.synod.reconfig.change;

import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.IntersectionCheck;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Which configurations a cluster can work with. A change and its plan ask the same rules. Any
 * thread.
 *
 * @param hasMaster whether a master decides the next era
 */
public record ConfigurationRules(Function<Configuration, QuorumSystem> quorums, boolean hasMaster) {
  /** Why {@code wanted} may not follow {@code before}; empty if it may. */
  public Optional<String> validationError(Configuration before, Configuration wanted) {
    return wanted.validationError().or(() -> authorityError(before, wanted))
        .or(() -> modeError(before, wanted)).or(() -> quorumError(before, wanted));
  }

  private static Optional<String> authorityError(Configuration before, Configuration wanted) {
    return before.authority().isPresent() && wanted.authority().isEmpty()
        ? Optional.of("the change does not say who decides the next era") : Optional.empty();
  }

  /** An earlier release may have set that mode; other changes must remain possible then. */
  private Optional<String> modeError(Configuration before, Configuration wanted) {
    boolean toClassic = wanted.mode().equals(Optional.of(ConsensusMode.CLASSIC))
        && !(wanted.mode().equals(before.mode()) && wanted.authority().equals(before.authority()));
    boolean master = wanted.authority().map(Authority.MASTER::equals).orElse(hasMaster);
    return master && toClassic ? Optional.of("the mode classic reads before every write, which"
        + " does not work with a configuration master") : Optional.empty();
  }

  private Optional<String> quorumError(Configuration before, Configuration wanted) {
    QuorumSystem system;
    try {
      system = quorums.apply(wanted);
    } catch (IllegalArgumentException e) {
      return Optional.of(withAdvice(e.getMessage(), before, wanted));
    } catch (RuntimeException e) { // a request must not stop the leader
      return Optional.of(withAdvice("the quorum plugin throws " + e, before, wanted));
    }
    return IntersectionCheck.validationError(system, wanted)
        .map(error -> withAdvice(error, before, wanted)).or(() -> auxiliaryError(system, wanted));
  }

  private static String withAdvice(String error, Configuration before, Configuration wanted) {
    return !wanted.quorum().equals(before.quorum()) ? error
        : "the quorums " + wanted.quorum() + " do not fit the new members (" + error
            + "): change both in one step with 'synod members set … --quorum SPEC'";
  }

  private static Optional<String> auxiliaryError(QuorumSystem system, Configuration wanted) {
    Set<NodeId> mains = new TreeSet<>(wanted.acceptors());
    mains.removeAll(wanted.auxiliaries());
    return system.isWriteQuorum(mains) ? Optional.empty() : Optional.of("auxiliaries keep no"
        + " log, so the other acceptors " + mains + " must be a write quorum by themselves; the"
        + " quorums 'cheap' always allow this");
  }
}
