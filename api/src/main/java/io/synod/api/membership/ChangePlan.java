package io.synod.api.membership;

import io.synod.api.Internal;
import io.synod.api.MayGrow;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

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
   * @param sites internal: what the loss of each {@linkplain io.synod.api.model.Member#site site}
   *     would mean, in addition to the silent members. Sites such as {@code eu/a} are listed with
   *     their region {@code eu}. Empty if the acceptors have no sites
   */
  @MayGrow
  public record FaultTolerance(
      Configuration configuration, int tolerates, List<NodeId> silent, List<NodeId> smallestLoss,
      List<NodeId> confirming, @Internal SortedMap<String, SiteLoss> sites)
      implements Plan.Strength {
    /**
     * Copies the lists.
     *
     * @hidden
     */
    @Internal
    public FaultTolerance {
      silent = List.copyOf(silent);
      smallestLoss = List.copyOf(smallestLoss);
      confirming = List.copyOf(confirming);
      sites = Collections.unmodifiableSortedMap(new TreeMap<>(sites));
    }

    /** For a configuration without sites. */
    public FaultTolerance(Configuration configuration, int tolerates, List<NodeId> silent,
        List<NodeId> smallestLoss, List<NodeId> confirming) {
      this(configuration, tolerates, silent, smallestLoss, confirming, new TreeMap<>());
    }

    /** For a configuration in which no witness confirms a restart. */
    public FaultTolerance(
        Configuration configuration, int tolerates, List<NodeId> silent,
        List<NodeId> smallestLoss) {
      this(configuration, tolerates, silent, smallestLoss, List.of());
    }
  }

  /**
   * What the loss of all members in one site means, from the best to the worst.
   *
   * @hidden
   */
  @Internal
  public enum SiteLoss {
    /** The others elect a leader if they need one, and go on. */
    CONTINUES("the service continues"),
    /** The leader in office goes on, but no new one could be elected. */
    NEEDS_LEADER("the service continues only while this leader lives"),
    /** Nothing is decided until members are back, but each acknowledged command has a copy. */
    STOPS("the service stops until members are back"),
    /** The service stops, and acknowledged commands may be on no disk outside of that site. */
    LOSES_COMMANDS("the service stops, and acknowledged commands can be lost with its disks");

    private final String description;

    SiteLoss(String description) {
      this.description = description;
    }

    /** A clause for operators. */
    public String description() {
      return description;
    }
  }

  /**
   * A new member and the approximate amount of data that it must fetch. Later releases may add
   * components.
   */
  @MayGrow
  public record SnapshotTransfer(NodeId to, long bytes, long instances) implements Plan.Copy {}
}
