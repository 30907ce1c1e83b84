package io.synod.node;

import io.synod.api.broadcast.Batch;
import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.format.Feature;
import io.synod.api.message.BroadcastMessage.Decided;
import io.synod.api.message.BroadcastMessage.Decisions;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.BroadcastMessage.SnapshotOffer;
import io.synod.api.message.HostMessage;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage.ConfigurationActive;
import io.synod.api.message.ReconfigMessage.RequestReconfiguration;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Nack;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.RelayedAccept;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.message.ReplicationMessage.Forward;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.CommandRun;
import io.synod.replication.log.EntryCheck;
import io.synod.replication.log.LogEntry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * Checks the messages of peers before any layer handles them. The layers rely on these checks: an
 * invalid message would stop this node, although only its sender has an error. Such a message is
 * dropped with a warning. Loop thread only.
 */
final class MessageCheck {
  /** No proposer can start so many ballots while another node hears of none. */
  private static final long MAX_BALLOTS_AHEAD = 1L << 40;
  /** Leaves enough numbers for later ballots, which must be higher. */
  private static final long HIGHEST_BALLOT = Ballot.MAX_N / 2;
  /** No log can grow so much while another node hears of nothing. */
  private static final long MAX_INSTANCES_AHEAD = 1L << 40;
  /** The members cannot change so often while another node hears of no change. */
  private static final long MAX_ERAS_AHEAD = 1L << 20;

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final Function<Configuration, QuorumSystem> quorums;
  private final LocalAcceptor acceptor;
  private final TotalOrderBroadcast broadcast;
  private final IntSupplier format;
  private final IntSupplier possibleFormat;
  private final long maxCommand;
  private final Map<NodeId, Long> rejected = new TreeMap<>();
  /** The highest n accepted since this node started; 0 before the first one. */
  private long highest;

  /** {@code format} is that of the applied log. A peer that is ahead may use a later one. */
  MessageCheck(NodeContext context, ConfigurationSource configurations,
      Function<Configuration, QuorumSystem> quorums, LocalAcceptor acceptor,
      TotalOrderBroadcast broadcast, IntSupplier format, IntSupplier possibleFormat) {
    this.format = format;
    this.possibleFormat = possibleFormat;
    this.context = context;
    this.configurations = configurations;
    this.quorums = quorums;
    this.acceptor = acceptor;
    this.broadcast = broadcast;
    this.maxCommand = context.settings().get(ReplicationSettings.MAX_COMMAND);
  }

  /** Whether to handle the message; if not, this has been logged. */
  boolean accepts(NodeId from, Message message) {
    Optional<String> error = validationError(message);
    if (error.isPresent()) {
      reject(from, message, error.get());
    }
    return error.isEmpty();
  }

  /** Logs the 1st, 2nd, 4th, 8th, … message, so that many messages do not fill the log. */
  private void reject(NodeId from, Message message, String error) {
    long count = rejected.merge(from, 1L, Long::sum);
    if (Long.bitCount(count) == 1) {
      context.log().warn("rejected a message from " + from + " ("
          + message.getClass().getSimpleName() + "): " + error + ". Messages of " + from
          + " rejected so far: " + count + ". Check that " + from
          + " runs the same release, and who else can reach the replication port");
    }
  }

  private Optional<String> validationError(Message message) {
    if (message instanceof HostMessage) {
      return Optional.of("its sender is a host of many groups, and this is a single node");
    } else if (message instanceof Accept m) {
      return ballot(m.ballot()).or(() -> areWellFormed(m.values()) ? changes(m.values())
          : Optional.of("it proposes a malformed batch"));
    } else if (message instanceof RelayedAccept m) {
      return route(m).or(() -> validationError(m.accept()));
    } else if (message instanceof StartBallot m) {
      return ballot(m.ballot()).or(() -> instance(m.phase1c().firstUndecided()))
          .or(() -> otherFounders(m.phase1c()))
          .or(() -> configuration(m.phase1c().era(), m.phase1c().configuration()))
          .or(() -> changes(m.phase1c().safeValues()));
    } else if (message instanceof Promise m) {
      return ballot(m.ballot()).or(() -> promise(m));
    } else if (message instanceof Nack m) {
      return ballot(m.ballot()).or(() -> ballot(m.promised()));
    } else if (message instanceof RegisterMessage m) {
      return ballot(m.ballot());
    } else if (message instanceof Decided m) {
      return ballot(m.ballot()).or(() -> instance(m.upTo()));
    } else if (message instanceof NodeProgress m) {
      return instance(m.decided());
    } else if (message instanceof Decisions m) {
      return ballot(m.ballot()).or(() -> instance(m.decided())).or(() -> changes(m.values()));
    } else if (message instanceof SnapshotOffer m) {
      return ballot(m.ballot()).or(() -> instance(m.last()));
    } else if (message instanceof ConfigurationActive m) {
      return configuration(m.era(), m.configuration());
    } else if (message instanceof RequestReconfiguration m) {
      return m.wanted().validationError();
    }
    return Optional.empty();
  }

  private Optional<String> route(RelayedAccept relayed) {
    List<NodeId> all = new ArrayList<>(relayed.onward());
    all.add(context.self());
    all.add(relayed.ballot().proposer());
    return new TreeSet<>(all).size() == all.size() ? Optional.empty()
        : Optional.of("its chain passes a node twice");
  }

  private Optional<String> ballot(Ballot ballot) {
    highest = Math.max(highest, acceptor.promised().n());
    boolean far = highest == 0 ? ballot.n() > HIGHEST_BALLOT
        : ballot.n() - highest > MAX_BALLOTS_AHEAD;
    if (far) {
      return Optional.of("its ballot " + ballot + " is far above all that this node has seen");
    }
    highest = Math.max(highest, ballot.n());
    return Optional.empty();
  }

  /**
   * The entries that may be proposed. Invalid ones are dropped, and commands that are too large
   * here are replaced, so that their callers learn this; both has been logged.
   */
  Forward valid(NodeId from, Forward forward) {
    List<byte[]> valid = new ArrayList<>(forward.entries().size());
    for (byte[] entry : forward.entries()) {
      if (!isEntryOfPeers(entry)) {
        reject(from, forward, "it forwards " + entry.length + " bytes that are not a log entry");
      } else if (entry.length <= maxCommand) {
        valid.add(entry);
      } else {
        CommandRun.split(entry).forEach(each -> limited(from, forward, each).ifPresent(valid::add));
      }
    }
    return new Forward(valid);
  }

  private Optional<byte[]> limited(NodeId from, Forward forward, byte[] entry) {
    if (!EntryCheck.isTooLarge(entry, maxCommand)) {
      return Optional.of(entry);
    }
    reject(from, forward, "it forwards an entry of " + entry.length + " bytes, which is more"
        + " than " + ReplicationSettings.MAX_COMMAND.key() + " allows here");
    return Optional.of(LogEntry.tooLarge(entry, maxCommand))
        .filter(any -> Feature.TOO_LARGE_ENTRIES.isIn(format.getAsInt()));
  }

  /** Only leaders write the other kinds. */
  private boolean isEntryOfPeers(byte[] entry) {
    return EntryCheck.isValid(ByteBuffer.wrap(entry), possibleFormat.getAsInt())
        && entry[0] != LogEntry.FORMAT && entry[0] != LogEntry.SKIP
        && (entry[0] != LogEntry.TOO_LARGE || LogEntry.isWithdrawal(entry))
        && entry[0] != LogEntry.CLUSTER;
  }

  /**
   * A malformed batch must not be proposed. If one may have been chosen nevertheless, it is
   * accepted, and has no effect when it is applied.
   */
  private static boolean areWellFormed(List<Value> values) {
    for (int i = 0; i < values.size(); i++) {
      Value value = values.get(i);
      if (value.kind() == Value.Kind.BATCH && !Batch.isWellFormed(value)) {
        return false;
      }
    }
    return true;
  }

  /** Checks changes of members: this node must be able to use the new quorums. */
  private Optional<String> changes(List<Value> values) {
    for (int i = 0; i < values.size(); i++) {
      Value value = values.get(i);
      if (value.kind() == Value.Kind.RECONFIGURE) {
        Configuration next = Reconfigure.decode(value).configuration();
        Optional<String> error = next.validationError().isPresent() ? Optional.empty()
            : quorums(next);
        if (error.isPresent()) {
          return error;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> instance(InstanceId instance) {
    return instance.minus(broadcast.decided()) <= MAX_INSTANCES_AHEAD
        ? Optional.empty()
        : Optional.of("its instance " + instance + " is far above all that this node has seen");
  }

  private Optional<String> promise(Promise promise) {
    Optional<String> far = instance(promise.firstVote()).or(() -> instance(promise.decidedBelow()));
    if (far.isPresent()) {
      return far;
    }
    for (Map.Entry<Era, Configuration> known : promise.configurations().entrySet()) {
      Optional<String> error = configuration(known.getKey(), known.getValue());
      if (error.isPresent()) {
        return error;
      }
    }
    for (Era era : List.of(promise.active(), promise.adopted())) {
      if (!isKnown(era) && !promise.configurations().containsKey(era)) {
        return Optional.of("it names era " + era + " without its configuration");
      }
    }
    InstanceId last = InstanceId.NONE;
    for (Vote vote : promise.votes()) {
      if (!last.before(vote.instance()) || promise.ballot().before(vote.ballot())) {
        return Optional.of("its votes are not in order, or are in a ballot above its own");
      }
      last = vote.instance();
    }
    return changes(promise.votes().stream().map(Vote::value).toList());
  }

  private boolean isKnown(Era era) {
    return era.compareTo(configurations.active()) <= 0
        || configurations.known(era).isPresent();
  }

  /** Refuses an invalid configuration, and one that differs from the known one of that era. */
  private Optional<String> configuration(Era era, Configuration configuration) {
    Optional<Configuration> known = configurations.known(era);
    if (known.isPresent() && known.get().equals(configuration)) {
      return Optional.empty();
    } else if (known.isPresent() && !era.equals(Era.ZERO)) {
      return Optional.of("era " + era + " has another configuration here");
    } else if (era.number() - configurations.latestDecided().number() > MAX_ERAS_AHEAD) {
      return Optional.of("era " + era + " is far above all that this node has seen");
    }
    return configuration.validationError().or(() -> quorums(configuration));
  }

  /** Values that one set of quorums has chosen must not be read with another one. */
  private Optional<String> otherFounders(Phase1c phase1c) {
    return configurations.known(Era.ZERO)
        .filter(own -> phase1c.era().equals(Era.ZERO) && !own.sameQuorums(phase1c.configuration()))
        .map(own -> "era 0 has the members " + own.ids() + " and the quorum " + own.quorum()
            + " here, but other members, roles or quorums there");
  }

  private Optional<String> quorums(Configuration configuration) {
    try {
      return quorums.apply(configuration).acceptors().equals(configuration.acceptors())
          ? Optional.empty() : Optional.of("its quorums are not those of its acceptors");
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
  }
}
