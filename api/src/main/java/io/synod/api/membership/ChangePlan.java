package io.synod.api.membership;

import io.synod.api.MayGrow;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import java.util.List;

/**
 * Shows what a change would do, without doing it.
 *
 * <p>Later releases may add components.
 *
 * @param expected the era that the change would follow
 * @param during what both configurations tolerate together: until the new one is active, a new
 *     leader needs both
 * @param copies what new members must fetch before they can vote
 * @param refusals why the change would be refused; empty if it would not
 * @param warnings effects that are allowed, but perhaps not wanted
 */
@MayGrow
@SuppressWarnings("deprecation") // Programs of a82f4a2 use the old type.
public record ChangePlan(
    Era expected, FaultTolerance before, FaultTolerance during, FaultTolerance after,
    List<SnapshotTransfer> copies, List<String> refusals, List<String> warnings) implements Plan {
  /** Copies the lists. */
  public ChangePlan {
    copies = List.copyOf(copies);
    refusals = List.copyOf(refusals);
    warnings = List.copyOf(warnings);
  }

  /**
   * The failures that a configuration tolerates.
   *
   * <p>Later releases may add components.
   *
   * @param tolerates the service continues after the failure of any members up to this number;
   *     -1 if it has stopped
   * @param silent members that vote or may lead, but do not answer, have lost their vote, or have a
   *     full or hanging disk; they count as failed
   * @param smallestLoss a smallest set of members whose failure stops progress
   * @param confirming the witnesses with which a node can continue after a restart
   */
  @MayGrow
  public record FaultTolerance(
      Configuration configuration, int tolerates, List<NodeId> silent, List<NodeId> smallestLoss,
      List<NodeId> confirming)
      implements Plan.Strength {
    /** Copies the lists. */
    public FaultTolerance {
      silent = List.copyOf(silent);
      smallestLoss = List.copyOf(smallestLoss);
      confirming = List.copyOf(confirming);
    }

    /** For a configuration in which no witness confirms a restart. */
    public FaultTolerance(
        Configuration configuration, int tolerates, List<NodeId> silent,
        List<NodeId> smallestLoss) {
      this(configuration, tolerates, silent, smallestLoss, List.of());
    }
  }

  /**
   * A new member and the approximate amount of data that it must fetch. Later releases may add
   * components.
   */
  @MayGrow
  public record SnapshotTransfer(NodeId to, long bytes, long instances) implements Plan.Copy {}
}
