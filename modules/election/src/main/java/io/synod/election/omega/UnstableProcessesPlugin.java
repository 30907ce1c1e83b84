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
 * The election {@code unstable-processes}: exactly figures 17 and 28 of Deconstructing Paxos, for
 * processes that crash and recover again and again. Each process counts its own starts as its
 * epoch, and all spread the epochs with I-AM-ALIVE. They trust the lowest (epoch, id) among the
 * processes that they hear. A timeout becomes longer each time it proves wrong, without a limit. A
 * process leads once a quorum trusts it.
 *
 * <p>The additions of {@link OmegaPlugin} are missing: a process that comes back with a lower
 * (epoch, id) replaces the current leader; a lost ballot has no influence; timeouts never become
 * shorter; and a process that hears no quorum is trusted as long as others hear it. There are two
 * differences from the figures: RECOVERED contains the epoch itself instead of adding one, because
 * the message may arrive twice; and at the start no process is trusted, while the figure trusts
 * all.
 */
public final class UnstableProcessesPlugin implements Plugins.Election {
  @Override
  public String name() {
    return "unstable-processes";
  }

  @Override
  public String description() {
    return "lowest (starts, id) trusted by a quorum; timeouts only grow (figures 17, 28)";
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
        context, OmegaTimeouts.growing(context.settings(), OmegaOptions.UNSTABLE_PROCESSES),
        support);
  }
}
