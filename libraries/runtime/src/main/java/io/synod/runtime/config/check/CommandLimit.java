package io.synod.runtime.config.check;

import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.Role;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.RuntimeSettings;
import java.util.Map;
import java.util.Optional;

/** Passive acceptors with little space, such as a ConfigMap, limit the size of commands. */
public final class CommandLimit {
  /** What surrounds a command in a vote. */
  private static final long OVERHEAD_BYTES = 1L << 16;
  /** A passive acceptor that always votes deletes old votes when they exceed 16 MiB. */
  private static final long LEAST_BYTES = 32L << 20;

  private final Map<String, Plugin> schemes;

  /** {@code schemes} has the plugins by the schemes that they serve. */
  public CommandLimit(Map<String, Plugin> schemes) {
    this.schemes = schemes;
  }

  /** These settings, with a lower limit if none is given and the first members need one. */
  public Settings fitting(Settings settings, Configuration initial) {
    long fits = initial.passive().stream().mapToLong(this::fits).min().orElse(Long.MAX_VALUE);
    boolean lowers = !settings.has(ReplicationSettings.MAX_COMMAND)
        && fits < settings.get(ReplicationSettings.MAX_COMMAND);
    return lowers ? settings.with(ReplicationSettings.MAX_COMMAND, fits) : settings;
  }

  /**
   * The part of its space that the leader leaves unused. The largest command always fits, and the
   * acceptor still takes whatever earlier leaders have proposed. Only for auxiliaries, because only
   * a change of members empties an acceptor while a replica is away.
   */
  public long unusedBytes(Member member, Settings settings) {
    if (member.role() != Role.AUXILIARY
        || !(schemes.get(member.acceptor().getScheme()) instanceof Plugins.Passive plugin)) {
      return 0;
    }
    long needed = settings.get(ReplicationSettings.MAX_COMMAND) + OVERHEAD_BYTES;
    return Math.max(0, plugin.voteBytes() - Math.max(plugin.preferredVoteBytes(), needed));
  }

  /** The largest command for this passive acceptor. */
  private long fits(Member member) {
    return voteBytes(member) - OVERHEAD_BYTES;
  }

  private long voteBytes(Member member) {
    return schemes.get(member.acceptor().getScheme()) instanceof Plugins.Passive plugin
        ? plugin.voteBytes() : Long.MAX_VALUE;
  }

  /** Why a passive acceptor has too little space, with its id; empty if it has enough. */
  public Optional<String> validationError(Member member, Settings settings) {
    String who = member.id() + " at " + member.displayAddress() + " can store only "
        + voteBytes(member) + " bytes of undecided commands: ";
    long command = settings.get(ReplicationSettings.MAX_COMMAND);
    if (voteBytes(member) < LEAST_BYTES && member.role() != Role.AUXILIARY) {
      return Optional.of(who + "it can only be an auxiliary; append =auxiliary to its address, and"
          + " choose " + RuntimeSettings.VARIANT.key() + " = cheap-paxos");
    }
    return command <= fits(member) ? Optional.empty() : Optional.of(
        who + "set " + ReplicationSettings.MAX_COMMAND.key() + " = " + fits(member)
            + " or less on every node; it is " + command + " here");
  }
}
