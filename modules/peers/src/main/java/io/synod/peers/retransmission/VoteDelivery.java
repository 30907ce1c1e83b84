package io.synod.peers.retransmission;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import java.util.List;

/** Selects the nodes that count votes. The leader of a ballot announces it in its 1c. Pure. */
public final class VoteDelivery {
  /** The value with which votes are sent to all acceptors. */
  public static final String ALL = "all";

  /** The nodes that receive the 2b's. */
  public static final Setting<String> LEARN = Setting.choice(
      "synod.votes.to", "leader", List.of("leader", ALL),
      "who counts votes: the leader, which tells the others one message delay later, or all"
          + " acceptors, which send their votes to each other; only the leader's setting counts");

  private VoteDelivery() {}

  /** Whether other nodes may know a decision, and answer a client, before the leader knows it. */
  public static boolean byAll(Settings settings) {
    return settings.get(LEARN).equals(ALL);
  }
}
