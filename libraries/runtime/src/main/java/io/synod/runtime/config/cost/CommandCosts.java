package io.synod.runtime.config.cost;

import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Role;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Slot;
import io.synod.peers.retransmission.VoteDelivery;
import io.synod.runtime.config.NodeConfig;
import java.util.Optional;

/**
 * What one command costs while there is one leader and no failure.
 *
 * @param messageDelays from a command at the leader until the leader has decided it
 * @param learnDelays until all members have decided it, by counting votes or because the leader
 *     tells them
 * @param messages between nodes for one command that is alone in its messages
 * @param accesses to passive acceptors (disks, databases) for one command
 * @param forcedLogs forced writes that follow each other before a decision; all acceptors force at
 *     once
 */
public record CommandCosts(
    int messageDelays, int learnDelays, int messages, int accesses, int forcedLogs) {
  /** The costs of the built-in layers without a chain, under a checked configuration. */
  public static CommandCosts of(NodeConfig config) {
    Configuration initial = config.initialConfiguration();
    boolean stable = config.module(Slot.REGISTER, Plugins.Register.class).stable()
        && config.module(Slot.STORAGE, Plugins.StoragePlugin.class).durable();
    int rounds = initial.mode().equals(Optional.of(ConsensusMode.CLASSIC)) ? 2 : 1;
    int delivery = flag(config, "synod.broadcast.forced-delivery") && stable ? 1 : 0;
    return new CommandCosts(
        2 * rounds, 2 * rounds + (nonVoters(initial) > 0 ? 3 : countedByAll(config) ? 0 : 1),
        messages(config, rounds == 1), rounds * busyPassive(initial),
        (stable ? rounds : 0) + delivery);
  }

  private static boolean countedByAll(NodeConfig config) {
    return config.get(VoteDelivery.LEARN).equals(VoteDelivery.ALL);
  }

  /**
   * The leader exchanges two messages with each other acceptor that is a process and no auxiliary
   * (2a and 2b), or four in the mode classic (1a, 1b, 1c with the value, and its acknowledgement).
   * With {@code synod.votes.to = all} each acceptor also sends its vote to all others. The leader
   * sends the decision to all processes except auxiliaries. Learners without a vote do not have the
   * value yet and ask for it.
   */
  private static int messages(NodeConfig config, boolean fast) {
    Configuration initial = config.initialConfiguration();
    int otherLearners = initial.learners().size() - 1;
    int voters = (int) initial.members().stream()
        .filter(member -> member.role() == Role.ACCEPTOR).count();
    int others = Math.max(0, voters - 1);
    int toAll = countedByAll(config) ? others * others : 0;
    return (fast ? 2 : 4) * others + toAll + otherLearners + 2 * nonVoters(initial);
  }

  /** The number of passive acceptors that take part in every command. */
  private static int busyPassive(Configuration initial) {
    return (int) initial.passive().stream()
        .filter(member -> member.role() == Role.PASSIVE).count();
  }

  /** The number of learners without a vote, not counting the leader. */
  private static int nonVoters(Configuration initial) {
    int learn = (int) initial.learners().stream()
        .filter(id -> !initial.acceptors().contains(id)).count();
    boolean leads = initial.acceptors().size() == initial.passive().size();
    return leads ? learn - 1 : learn;
  }

  private static boolean flag(NodeConfig config, String key) {
    for (Setting<?> setting : config.modules().get(Slot.BROADCAST).settings()) {
      if (setting.key().equals(key)) {
        return Boolean.TRUE.equals(config.get(setting));
      }
    }
    return false;
  }
}
