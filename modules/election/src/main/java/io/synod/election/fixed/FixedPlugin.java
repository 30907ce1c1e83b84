package io.synod.election.fixed;

import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.KeyScope;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The election {@code fixed}: the member that the configuration names is the leader; no messages
 * are needed. There is no failover: if that member fails, the service makes no progress until it
 * returns, or until all nodes are restarted with another name. A lost ballot does not change the
 * leader, and leadership cannot be transferred. A change that removes the leader is refused while
 * other members stay. If the named node is no longer a member, the first member that may lead is
 * the leader.
 */
public final class FixedPlugin implements Plugins.Election {
  /** The leader. */
  public static final Setting<String> LEADER = Setting.text("synod.election.leader", "",
      "fixed: the member that leads; the same on all nodes");

  @Override
  public String name() {
    return "fixed";
  }

  @Override
  public String description() {
    return "the configured member leads; there is no failover";
  }

  @Override
  public KeyScope scope(Setting<?> setting) {
    return setting.equals(LEADER) ? KeyScope.ONE_LOG : KeyScope.EACH_LOG;
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(LEADER);
  }

  @Override
  public List<String> validate(Settings settings) {
    String leader = settings.get(LEADER);
    if (leader.isEmpty()) {
      return List.of("needs " + LEADER.key());
    }
    try {
      NodeId.of(leader);
      return List.of();
    } catch (IllegalArgumentException e) {
      return List.of(LEADER.key() + ": " + e.getMessage());
    }
  }

  @Override
  public Optional<NodeId> fixedLeader(Settings settings) {
    return Optional.of(NodeId.of(settings.get(LEADER)));
  }

  @Override
  public WeakLeaderElection create(
      NodeContext context, Function<Configuration, LeaderSupport> support) {
    return new FixedElection(context, NodeId.of(context.settings().get(LEADER)));
  }
}
