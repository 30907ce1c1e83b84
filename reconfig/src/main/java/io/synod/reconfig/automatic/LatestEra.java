package io.synod.reconfig.automatic;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.reconfig.ChangeSettings;
import io.synod.reconfig.change.ChangeRequest.Kind;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.Failover;
import java.util.List;
import java.util.Optional;

/** The last decided era, and which automatic changes its quorums allow. */
final class LatestEra {
  private final ConfigurationSource configurations;
  private final ConfigurationRules rules;
  private final Settings settings;
  /** The rules ask the quorum plugin, which is too slow for every turn of the loop. */
  private Judged judged;

  private record Judged(
      Configuration configuration, Failover failover, long timeout, boolean countsCrashes) {}

  LatestEra(NodeContext context, ConfigurationSource configurations, ConfigurationRules rules) {
    this.configurations = configurations;
    this.rules = rules;
    this.settings = context.settings();
  }

  private Judged judged() {
    Configuration last = last();
    if (judged == null || !judged.configuration().equals(last)) {
      Failover way = rules.failover(last);
      judged = new Judged(last, way, way.timeoutNanos(settings), rules.countsCrashes(last));
    }
    return judged;
  }

  ConfigurationRules rules() {
    return rules;
  }

  Failover failover() {
    return judged().failover();
  }

  /** The last era, which need not be active. */
  Era era() {
    return Era.max(configurations.active(), configurations.latestDecided());
  }

  boolean isPending() {
    return !era().equals(configurations.active());
  }

  Configuration last() {
    return configurations.configuration(era());
  }

  /** The time after which an acceptor that has failed is suspended; 0 for never. */
  long timeout() {
    return judged().timeout();
  }

  /** Whether an acceptor that holds up writes is suspended before that time. */
  boolean hurries() {
    return timeout() > 0 && failover().timeout().filter(settings::has).isEmpty();
  }

  /** Whether an acceptor that has lost its memory gets a vote for its new store. */
  boolean rejoins() {
    return settings.get(ChangeSettings.DISKLESS_AUTO_REJOIN) && judged().countsCrashes();
  }

  Optional<Due> due(Kind kind, List<Member> members, List<String> reasons) {
    return reasons.isEmpty() ? Optional.empty()
        : Optional.of(new Due(kind, era(), last().members(members), String.join(", ", reasons)));
  }
}
