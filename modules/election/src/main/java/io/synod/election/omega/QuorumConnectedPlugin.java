package io.synod.election.omega;

import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import java.util.List;
import java.util.function.Function;

/**
 * The election {@code quorum-connected}: like {@link OmegaPlugin}, for networks in which some nodes
 * cannot reach each other (OmniPaxos: Ng, Haridi, Carbone 2023). With {@code omega}, a node that
 * hears the leader but no quorum never learns who leads, because it needs the reports of a quorum.
 * Here a node follows any trusted node that trusts itself. So all nodes that can reach only the
 * leader can forward their commands to it. To become the leader, a node still needs the reports of
 * a quorum. If a node follows the wrong one, its commands are forwarded without success, but
 * nothing worse happens.
 */
public final class QuorumConnectedPlugin implements Plugins.Election {
  @Override
  public String name() {
    return "quorum-connected";
  }

  @Override
  public String description() {
    return "like omega, but a node that reaches the leader follows it even without a quorum";
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(OmegaPlugin.HEARTBEAT, OmegaPlugin.TIMEOUT, OmegaPlugin.TIMEOUT_MAX,
        OmegaPlugin.TIMEOUT_DECAY);
  }

  @Override
  public List<String> validate(Settings settings) {
    return OmegaPlugin.boundedContradictions(settings);
  }

  @Override
  public WeakLeaderElection create(
      NodeContext context, Function<Configuration, LeaderSupport> support) {
    return new OmegaElection(
        context, OmegaTimeouts.bounded(context.settings(), OmegaOptions.QUORUM_CONNECTED), support);
  }
}
