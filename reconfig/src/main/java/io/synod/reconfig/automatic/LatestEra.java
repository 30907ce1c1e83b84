package io.synod.reconfig.automatic;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.plugin.Settings;
import io.synod.reconfig.change.ChangeRequest.Kind;
import io.synod.reconfig.change.ChangeSettings;
import io.synod.reconfig.change.Suspension;
import java.util.List;
import java.util.Optional;

/** The last decided era, and which automatic changes its quorums allow. */
final class LatestEra {
  private static final String DISKLESS = "diskless";

  private final ProtocolStack layers;
  private final long cheapTimeout;
  private final long masterTimeout;
  private final boolean autoRejoin;
  private final Settings settings;

  LatestEra(NodeContext context, ProtocolStack layers) {
    this.layers = layers;
    this.settings = context.settings();
    this.cheapTimeout = context.settings().nanos(ChangeSettings.CHEAP_FAILURE_TIMEOUT);
    this.masterTimeout = context.settings().nanos(ChangeSettings.MASTER_FAILURE_TIMEOUT);
    this.autoRejoin = context.settings().get(ChangeSettings.DISKLESS_AUTO_REJOIN);
  }

  /** The last era, which need not be active. */
  Era era() {
    return Era.max(layers.configurations().active(), layers.configurations().latestDecided());
  }

  boolean isPending() {
    return !era().equals(layers.configurations().active());
  }

  Configuration last() {
    return layers.configurations().configuration(era());
  }

  /** The time after which an acceptor that has failed is suspended; 0 for never. */
  long timeout() {
    String quorum = last().quorum();
    boolean vertical = quorum.equals(Suspension.ALL) && !layers.configurations().decidedByLog();
    return quorum.equals(Suspension.CHEAP) ? cheapTimeout : vertical ? masterTimeout : 0;
  }

  /** Whether an acceptor that holds up writes is suspended before that time. */
  boolean hurries() {
    return timeout() > 0 && !settings.has(last().quorum().equals(Suspension.CHEAP)
        ? ChangeSettings.CHEAP_FAILURE_TIMEOUT : ChangeSettings.MASTER_FAILURE_TIMEOUT);
  }

  /** The name may be followed by parameters. */
  boolean rejoins() {
    return autoRejoin && last().quorum().startsWith(DISKLESS);
  }

  Optional<Due> due(Kind kind, List<Member> members, List<String> reasons) {
    return reasons.isEmpty() ? Optional.empty()
        : Optional.of(new Due(kind, era(), last().members(members), String.join(", ", reasons)));
  }
}
