package io.synod.node.store;

import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.node.peers.PeerNetwork;
import io.synod.peers.timing.Durations;
import io.synod.reconfig.ChangeSettings;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether the only member of a cluster gives way to another cluster that calls it as a
 * member. It does if it seems to stand in the place of that member. A wrong address in a change or
 * in a file must not stop it.
 */
final class SecondCluster {
  /** A caller that tries two addresses in turn pauses for longer. */
  private static final long PAUSE_NANOS = 5 * Durations.WATCH / 2;

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final PeerNetwork network;
  private boolean isFirstStart;
  private long startedAt;
  private long calledSince;
  private long calledAt;

  SecondCluster(NodeContext context, ConfigurationSource configurations, PeerNetwork network) {
    this.context = context;
    this.configurations = configurations;
    this.network = network;
  }

  void start(boolean first) {
    isFirstStart = first;
    startedAt = context.clock().nanos();
    calledSince = startedAt;
    calledAt = startedAt;
  }

  /** For each message of a stranger that counts on this node. */
  boolean isShownBy(Message message) {
    return isAloneIn(configurations.activeConfiguration()) && (hasJustArrived()
        || message instanceof ReconfigMessage.ConfigurationActive theirs
            && !theirs.era().equals(Era.ZERO) && mayBeEmptiedFounderOf(theirs.configuration()));
  }

  private boolean isAloneIn(Configuration configuration) {
    return configuration.ids().equals(List.of(context.self()));
  }

  /** The calls were here first, and its store is freshly restored, or not that of its file. */
  private boolean hasJustArrived() {
    boolean isNewHere = configurations.active().equals(Era.ZERO)
        ? !isAloneIn(context.initialConfiguration()) : isFirstStart;
    return isNewHere
        && context.clock().nanos() - startedAt < PAUSE_NANOS + network.timeToBeCalled().toNanos();
  }

  /** Its file may spell the address differently. Then the calls outlast any change. */
  private boolean mayBeEmptiedFounderOf(Configuration theirs) {
    long now = context.clock().nanos();
    calledSince = now - calledAt > PAUSE_NANOS ? now : calledSince;
    calledAt = now;
    return context.settings().get(ChangeSettings.BOOTSTRAP) && addressIn(theirs).isPresent()
        && (addressIn(theirs).equals(addressIn(configurations.activeConfiguration()))
            || now - calledSince > Durations.SELDOM);
  }

  private Optional<String> addressIn(Configuration configuration) {
    return configuration.member(context.self()).map(own -> own.displayAddress() + " " + own.role());
  }
}
