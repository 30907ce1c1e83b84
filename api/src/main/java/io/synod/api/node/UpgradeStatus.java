package io.synod.api.node;

import io.synod.api.MayGrow;
import io.synod.api.format.Feature;
import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How far a cluster is in an upgrade of Synod. Its <em>level</em> says what it may store. While the
 * level stays, each member can return to any release that can run that level. Immutable.
 *
 * <p>Later releases may add components.
 *
 * @param level that of the cluster, as far as the asked node or host knows it
 * @param highestLevel the level that finalizing would reach: that of the asked member's release
 * @param members all nodes or hosts, by name; passive acceptors have no release
 */
@MayGrow
public record UpgradeStatus(int level, int highestLevel, List<MemberRelease> members) {
  /**
   * What a member runs.
   *
   * <p>Later releases may add components.
   *
   * @param release its version and commit, as it has last told them; empty if it has not
   * @param highestLevel the highest level that it can run; empty if it does not answer now
   */
  @MayGrow
  public record MemberRelease(NodeId name, Optional<String> release, OptionalInt highestLevel) {}

  /** Copies the list. */
  public UpgradeStatus {
    members = List.copyOf(members);
  }

  /** Whether the cluster has the highest level, so that there is nothing to finalize. */
  public boolean isFinal() {
    return level >= highestLevel;
  }

  /** What finalizing would switch on, in words for an operator. */
  public List<String> waitingFeatures() {
    return Feature.waitingAt(level);
  }

  /** Which members keep the cluster from finalizing, with the next step; empty if none does. */
  public Optional<String> obstacle() {
    return isFinal() ? Optional.empty() : members.stream()
        .filter(member -> member.highestLevel().orElse(0) < highestLevel)
        .map(member -> member.name() + (member.highestLevel().isEmpty()
            ? " does not answer: start it with this release, or remove it"
            : " runs an earlier release: upgrade it"))
        .reduce((one, next) -> one + "; " + next);
  }
}
