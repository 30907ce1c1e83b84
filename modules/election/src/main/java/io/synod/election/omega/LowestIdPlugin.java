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
 * The election {@code plain}: Ω for processes that crash and do not recover. The leader is the
 * lowest id that is not suspected; a timeout becomes longer each time it proves wrong. The number
 * of crashes has no influence. If the process with the lowest id crashes and restarts again and
 * again, the others still trust it, and there is no progress (Deconstructing Paxos §6.2).
 * {@link UnstableProcessesPlugin} solves this problem.
 */
public final class LowestIdPlugin implements Plugins.Election {
  @Override
  public String name() {
    return "plain";
  }

  @Override
  public String description() {
    return "lowest reachable id, for processes that do not recover; timeouts only grow";
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(OmegaPlugin.HEARTBEAT, OmegaPlugin.TIMEOUT);
  }

  @Override
  public List<String> validate(Settings settings) {
    return OmegaTimeouts.contradictions(settings, OmegaPlugin.TIMEOUT);
  }

  @Override
  public WeakLeaderElection create(
      NodeContext context, Function<Configuration, LeaderSupport> support) {
    return new OmegaElection(
        context, OmegaTimeouts.growing(context.settings(), OmegaOptions.PLAIN), support);
  }
}
