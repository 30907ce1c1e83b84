package io.synod.api.membership;

import io.synod.api.Internal;
import io.synod.api.MayGrow;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Optional;

/** The result of a change of configuration. */
public sealed interface ChangeOutcome {
  /**
   * The era is active, and a write quorum of it has recorded that. The listed nodes are no longer
   * members and may be shut down.
   *
   * <p>Later releases may add components.
   *
   * @param warnings internal: effects that were perhaps not wanted, such as other quorums among the
   *     members that stay
   */
  @MayGrow
  record Active(Era era, Configuration configuration, List<NodeId> safeToStop,
      @Internal List<String> warnings) implements ChangeOutcome {
    /**
     * Copies the lists.
     *
     * @hidden
     */
    @Internal
    public Active {
      safeToStop = List.copyOf(safeToStop);
      warnings = List.copyOf(warnings);
    }

    /** Without warnings. */
    public Active(Era era, Configuration configuration, List<NodeId> safeToStop) {
      this(era, configuration, safeToStop, List.of());
    }
  }

  /**
   * The configuration did not change, and this request will not change it later. Later releases may
   * add components.
   *
   * @param reason a sentence for people
   * @param kind tells a program whether to ask again
   */
  @MayGrow
  record Refused(String reason, Kind kind) implements ChangeOutcome {
    /** Whether the same request can succeed later. Later releases may add kinds. */
    @MayGrow
    public enum Kind {
      /** Another change is under way, or came first. Ask again in a moment. */
      BUSY,
      /** The leader, a quorum or a new member did not answer or catch up in time. Ask later. */
      UNAVAILABLE,
      /** It is impossible, was cancelled, or names another era. Asking again does not help. */
      FINAL
    }

    /**
     * A refusal of any kind.
     *
     * @hidden
     */
    @Internal
    public Refused {}

    /** A final refusal. */
    public Refused(String reason) {
      this(reason, Kind.FINAL);
    }
  }

  /**
   * The configuration did not change, because the node that was asked does not lead. Ask the
   * leader, if it is known.
   *
   * <p>Later releases may add components.
   */
  @MayGrow
  record NotLeader(Optional<NodeId> leader) implements ChangeOutcome {}

  /**
   * The change was proposed, but it is not known whether it was chosen: look at the active era.
   * Later releases may add components.
   */
  @MayGrow
  record Indeterminate(String reason) implements ChangeOutcome {}
}
