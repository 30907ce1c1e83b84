package io.synod.passive;

import io.synod.api.effect.Effects;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage.ConfigurationActive;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.message.RegisterMessage.Request;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.message.StoreCheckMessage.AnnounceStore;
import io.synod.api.message.StoreCheckMessage.KnownStore;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.SitePath;
import io.synod.api.model.Value;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.plugin.FixedLimit;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.storage.DurableRecord;
import io.synod.register.AcceptorKind;
import io.synod.register.PaxosAcceptor;
import io.synod.register.readlease.LeaseSettings;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Answers the requests of this process to a passive acceptor, such as a disk, which cannot answer
 * by itself (figure 18 of Deconstructing Paxos; Disk Paxos, Gafni and Lamport). It runs the code of
 * {@link PaxosAcceptor} over the requests of this process alone. Every answer waits for a step: a
 * write to the process's own block, followed by a read of the blocks of all other processes. The
 * answer is sent only if no other process has promised a higher ballot, and it contains the maximum
 * over all blocks. One step at a time handles all requests that have arrived.
 *
 * <p>Not thread-safe; the thread need not be the loop. The caller takes a step from {@link #next},
 * executes it, and reports the result with {@link #done}, or with {@link #lost} if it failed.
 */
public final class PassiveAcceptorProxy {
  /** When the records exceed this size, a checkpoint replaces them. */
  private static final FixedLimit COMPACT_BYTES = new FixedLimit(16 << 20, 16 << 10);

  private final NodeContext node;
  private final NodeId passive;
  private final Function<NodeContext, ConfigurationSource> authorities;
  private final Consumer<Message> answers;
  private final Deque<Message> waiting = new ArrayDeque<>();
  private final Collected collected = new Collected();
  private final MarkKeeper marks;
  private final VoteRetention retention;
  private NodeContext context;
  private ConfigurationSource configurations;
  private PaxosAcceptor acceptor;
  private Incarnation seenStore;
  private Era othersAdopted = Era.ZERO;
  private Optional<InstanceId> votesFrom = Optional.empty();
  private Ballot ballot = Ballot.BOTTOM;
  /** The store shows no votes below it, whichever process has deleted them. */
  private InstanceId firstVote = InstanceId.FIRST;
  private InstanceId recorded = InstanceId.NONE;
  private boolean looks;
  /** Whether the next step writes even if no request needs it. */
  private boolean probes;
  private boolean underWay;
  /**
   * The first store that this process has seen under the acceptor's id; null until that is known.
   */
  private Incarnation first;
  private long bytes;
  /** The size of the votes that the current step adds. */
  private long stepBytes;
  /** The last answer to a 1c or 2a since the store was opened; null if there was none. */
  private Reply stored;

  /**
   * For the passive member with that name.
   *
   * @param node the context of this process
   * @param authorities creates the source of configurations for this acceptor
   * @param answers receives the answers of the passive acceptor to this process
   */
  public PassiveAcceptorProxy(
      NodeContext node, NodeId passive, Function<NodeContext, ConfigurationSource> authorities,
      Consumer<Message> answers) {
    this.node = node;
    this.passive = passive;
    this.authorities = authorities;
    this.answers = answers;
    this.marks = new MarkKeeper(node, passive, answers, this::probe);
    this.retention = new VoteRetention(node.settings());
  }

  /** The caller tells it between two steps what is durable, and how much room the store has. */
  public VoteRetention retention() {
    return retention;
  }

  /** The part that uses the note of this process; the caller serves it between two steps. */
  public MarkKeeper marks() {
    return marks;
  }

  /** The store can be reached; {@code own} contains the earlier records of this process. */
  public void opened(Incarnation store, List<DurableRecord> own) {
    context = new NodeContext(
        passive, store, node.initialConfiguration(), collected, node.clock(), node.timers(),
        node.random(), node.log(), node.settings().with(LeaseSettings.DURATION, Duration.ZERO));
    configurations = authorities.apply(context);
    acceptor = new PaxosAcceptor(context, configurations, AcceptorKind.STABLE);
    stored = null;
    seenStore = null;
    bytes = 0;
    for (DurableRecord record : own) {
      configurations.recover(record);
      acceptor.recover(record);
      recoverSeenStore(record);
      noteDeletion(record);
      bytes += sizeOf(record);
    }
    acceptor.discardVotesUpTo(retention.deletable());
    collected.clear();
    acceptor.confirmFirstStore(store.equals(first));
    votesFrom = Optional.empty();
    ballot = Ballot.BOTTOM;
    recorded = InstanceId.NONE;
    underWay = false;
    looks = true;
    marks.opened();
  }

  private void noteDeletion(DurableRecord record) {
    if (record instanceof DurableRecord.DecidedUpTo decided) {
      firstVote = InstanceId.max(firstVote, decided.upTo().next());
    } else if (record instanceof DurableRecord.Checkpoint checkpoint) {
      firstVote = InstanceId.max(firstVote, checkpoint.firstVote());
    }
  }

  private void recoverSeenStore(DurableRecord record) {
    if (record instanceof DurableRecord.PeerStoreSeen m && m.node().equals(node.self())) {
      seenStore = m.incarnation();
    } else if (record instanceof DurableRecord.Checkpoint checkpoint) {
      seenStore = checkpoint.seenStores().getOrDefault(node.self(), seenStore);
    }
  }

  /**
   * The store cannot be reached, or the last step may not be written. The senders repeat the
   * waiting requests.
   */
  public void lost() {
    acceptor = null;
    stepBytes = 0;
    waiting.clear();
    collected.clear();
  }

  /**
   * The size of the votes that a message to an acceptor requests. The store needs this space when
   * it handles the message, also if the values are decided without it before.
   */
  public static long voteBytes(Message message) {
    List<Value> values = message instanceof Accept accept ? accept.values()
        : message instanceof StartBallot startBallot ? startBallot.phase1c().safeValues()
        : List.of();
    return values.stream().mapToLong(VoteRetention::sizeOfVote).sum();
  }

  /** The size of the requested votes that are not in the store yet. */
  public long requestedBytes() {
    return stepBytes + waiting.stream().mapToLong(PassiveAcceptorProxy::voteBytes).sum();
  }

  /** Whether steps are possible. */
  public boolean isOpen() {
    return acceptor != null;
  }

  /**
   * A message of this process to the passive acceptor. Ignores messages that no acceptor handles.
   */
  public void onMessage(Message message) {
    boolean concerns = message instanceof Request || message instanceof ConfigurationActive
        || message instanceof AnnounceStore || message instanceof KnownStore;
    if (isOpen() && concerns && !answersAgain(message)) {
      waiting.add(message);
    }
    marks.onMessage(message);
  }

  /**
   * A proposer repeats its requests while the store is slow. If the last answer also answers this
   * one, sends it again: what it says is in the store, so another access would show nothing new.
   */
  private boolean answersAgain(Message message) {
    boolean known = message instanceof Request request && stored != null
        && request.ballot().equals(stored.ballot()) && isStored(request);
    if (known) {
      answers.accept(stored);
    }
    return known;
  }

  private boolean isStored(Request request) {
    if (request instanceof Accept accept) {
      return stored instanceof Accepted votes && !votes.upTo().before(accept.last());
    }
    return request instanceof StartBallot && stored instanceof BallotStarted started
        && started.durablePrefix().equals(retention.safeElsewhere());
  }

  /**
   * Requests a step that checks whether the store can be reached, and reads what the others have
   * written.
   */
  public void look() {
    looks = true;
  }

  /** Requests a step that writes. Until one is done, no step only reads. */
  public void probe() {
    looks = true;
    probes = true;
  }

  /** Reports the state after the last step. Called between two steps; needs no access. */
  public void report() {
    if (isOpen()) {
      state().forEach(answers);
    }
  }

  /** The next step, if there is one. Empty until the result of the last step is reported. */
  public Optional<BlockUpdate> next() {
    if (!isOpen() || underWay || waiting.isEmpty() && !looks) {
      return Optional.empty();
    }
    acceptor.discardVotesUpTo(retention.deletable());
    retention.dropVotesForAbsentProcesses(acceptor, this::requestedBytes);
    // A checkpoint repeats all votes, so it must free more than it writes.
    if (bytes > Math.max(COMPACT_BYTES.in(node.settings()), 2 * acceptor.voteBytes())) {
      return Optional.of(compaction());
    }
    while (!waiting.isEmpty() && isOfThisStep(waiting.peek())) {
      Message message = waiting.poll();
      stepBytes += voteBytes(message);
      if (message instanceof Accept accept) {
        retention.fitting(acceptor, accept).ifPresent(this::onNext);
      } else {
        if (message instanceof StartBallot startBallot) {
          retention.makeRoom(acceptor, startBallot.phase1c());
          dropVotesOfEarlierEras(startBallot.phase1c());
        }
        onNext(message);
      }
    }
    if (seenStore == null && mustKnowProcess()) {
      meet(node.incarnation());
    }
    if (looks) {
      looks = false;
      collected.replies.addAll(state());
    }
    if (probes || !collected.records.isEmpty() && recorded.before(retention.deletable())) {
      recorded = retention.deletable(); // so that the store deletes votes that nobody needs
      collected.persist(new DurableRecord.DecidedUpTo(retention.deletable()));
    }
    collected.records.forEach(record -> bytes += sizeOf(record));
    underWay = true;
    return Optional.of(new BlockUpdate(ballot, collected.records, votesFrom));
  }

  /**
   * This store may have replaced the one that met the process, which announces itself only once. It
   * would then take an emptied store of the process for the first one. That matters if the process
   * has votes or a ballot to forget. Others write nothing: on shared storage, each write of a
   * follower takes the lease from the leader.
   */
  private boolean mustKnowProcess() {
    if (writesInBallot()) {
      return !Era.max(configurations.active(), othersAdopted).equals(Era.ZERO);
    }
    return !configurations.active().equals(Era.ZERO)
        && configurations.activeConfiguration().acceptors().contains(node.self());
  }

  private boolean writesInBallot() {
    return !ballot.equals(Ballot.BOTTOM) && !collected.records.isEmpty();
  }

  /**
   * A reader of the active era takes the highest vote for a decided instance as its value. A vote
   * of an earlier era may have lost on acceptors that are not read. So the prefix that lets a new
   * era become active is reported only when its votes are deleted, as a process does.
   */
  private void dropVotesOfEarlierEras(Phase1c phase1c) {
    if (configurations.active().compareTo(phase1c.era()) < 0
        && !phase1c.configuration().isAuxiliary(passive)) {
      retention.dropSafeVotes();
      probes |= recorded.before(retention.deletable());
    }
  }

  /** All requests of a step have the same ballot, so that the whole step is refused or accepted. */
  private boolean isOfThisStep(Message message) {
    return ballot.equals(Ballot.BOTTOM)
        || !(message instanceof Request request) || request.ballot().equals(ballot);
  }

  /** Everything is durable now: replaces the records by a checkpoint. */
  private BlockUpdate compaction() {
    bytes = 0;
    underWay = true;
    collected.clear(); // the checkpoint contains the changes of decidedBelow
    return new BlockUpdate(Ballot.BOTTOM, List.of(checkpoint()), Optional.empty());
  }

  private void onNext(Message message) {
    if (message instanceof Request request) {
      onRequest(request);
    } else if (message instanceof ConfigurationActive active) {
      if (configurations.activate(active.era(), active.configuration())) {
        collected.persist(new DurableRecord.Activated(active.era(), active.configuration()));
      }
      collected.replies.add(progress());
    } else if (message instanceof AnnounceStore announceStore) {
      onIntroduce(announceStore);
    } else if (message instanceof KnownStore knownStore) {
      onAcknowledge(knownStore);
    }
  }

  private void onRequest(Request request) {
    if (request instanceof StartBallot startBallot
        && startBallot.phase1c().era().compareTo(othersAdopted) < 0) {
      return; // an old era: the proposer has not read all eras that it must read
    }
    if (request instanceof Prepare prepare) {
      votesFrom = Optional.of(
          votesFrom.filter(from -> from.before(prepare.from())).orElse(prepare.from()));
    }
    ballot = request.ballot();
    acceptor.onRequest(node.self(), request);
  }

  /** The process's store asks whether it is the first one under its id that writes here. */
  private void onIntroduce(AnnounceStore announceStore) {
    meet(announceStore.incarnation());
    collected.replies.add(new KnownStore(announceStore.incarnation(), seenStore));
  }

  private void meet(Incarnation storeOfProcess) {
    if (seenStore == null) {
      seenStore = storeOfProcess;
      collected.persist(new DurableRecord.PeerStoreSeen(node.self(), seenStore));
    }
  }

  /** The answer of the process: the first store that it has recorded under this acceptor's id. */
  private void onAcknowledge(KnownStore knownStore) {
    if (!knownStore.asked().equals(context.incarnation()) || first != null) {
      return;
    }
    first = knownStore.known();
    acceptor.confirmFirstStore(first.equals(context.incarnation()));
    boolean named = configurations.activeConfiguration().member(passive)
        .filter(member -> member.isStore(context.incarnation(), false)).isPresent();
    if (!first.equals(context.incarnation()) && !named) {
      node.log().warn("passive acceptor " + passive + " has a new store, " + context.incarnation()
          + ", not " + first + ": it has no vote until this command gives it one: synod members"
          + " replace " + passive + " " + SitePath.prefix(configurations.activeConfiguration()
              .member(passive).flatMap(Member::site)) + passive + "@ADDRESS");
    }
  }

  private List<Message> state() {
    return first == null && (context.initialConfiguration().acceptors().contains(passive)
        || configurations.activeConfiguration().votes(passive, Incarnation.FIRST_STORE, true))
        ? List.of(new AnnounceStore(context.incarnation()), progress()) : List.of(progress());
  }

  /** A passive acceptor sends no decisions to nodes that are behind. */
  private NodeProgress progress() {
    return new NodeProgress(
        InstanceId.NONE, firstVote, context.incarnation(), configurations.active());
  }

  private DurableRecord checkpoint() {
    Map<NodeId, Incarnation> known = new TreeMap<>();
    if (seenStore != null) {
      known.put(node.self(), seenStore);
    }
    return acceptor.checkpoint(new LocalAcceptor.CheckpointContext(
        0, false, known, configurations.eras(), Ballot.BOTTOM, retention.deletable()));
  }

  /** The step is done; {@code merged} is what the other processes have written. */
  public void done(MergedBlocks merged) {
    underWay = false;
    stepBytes = 0;
    if (!collected.records.isEmpty()) {
      probes = false;
      marks.stepWritten();
    }
    collected.records.forEach(this::noteDeletion);
    firstVote = InstanceId.max(firstVote, merged.firstVote());
    othersAdopted = Era.max(othersAdopted, merged.adopted());
    MergedReply answer = new MergedReply(
        context.incarnation(), merged, acceptor.adopted(), retention.safeElsewhere());
    List<Message> replies = List.copyOf(collected.replies);
    boolean refused = writesInBallot()
        && (ballot.before(merged.promised()) || collected.leavesEra(merged.adopted()));
    collected.clear();
    votesFrom = Optional.empty();
    ballot = Ballot.BOTTOM;
    for (Message reply : replies) {
      if (reply instanceof Reply said) {
        answer.after(said).ifPresent(this::answer);
      } else if (!(refused && reply instanceof KnownStore)) { // its record may be missing
        answers.accept(reply);
      }
    }
    waiting.removeIf(this::answersAgain);
    if (refused) {
      lost(); // the store must say whether the step was written
    }
  }

  private void answer(Reply reply) {
    if (reply instanceof BallotStarted || reply instanceof Accepted) {
      stored = reply;
    }
    answers.accept(reply);
  }

  private static long sizeOf(DurableRecord record) {
    final long overhead = 64;
    if (record instanceof DurableRecord.Voted voted) {
      return overhead + voted.values().stream().mapToLong(v -> v.size()).sum();
    } else if (record instanceof DurableRecord.StoredPhase1c stored) {
      return overhead + stored.phase1c().safeValues().stream().mapToLong(v -> v.size()).sum();
    }
    return overhead; // also for a checkpoint, because the size of later records is compared with it
  }

  /** The records and messages of the acceptor since the last step. */
  private final class Collected implements Effects {
    private final List<DurableRecord> records = new ArrayList<>();
    private final List<Message> replies = new ArrayList<>();

    /** Whether a 1c belongs to an era that other processes have left. */
    boolean leavesEra(Era adopted) {
      return records.stream()
          .anyMatch(record -> record instanceof DurableRecord.StoredPhase1c stored
              && stored.phase1c().era().compareTo(adopted) < 0);
    }

    void clear() {
      records.clear();
      replies.clear();
    }

    @Override
    public void persist(DurableRecord record) {
      records.add(record);
    }

    @Override
    public void sendAfterSync(NodeId to, Message message) {
      sendNow(to, message);
    }

    @Override
    public void sendNow(NodeId to, Message message) {
      if (to.equals(node.self())) {
        replies.add(message); // other processes have their own proxies
      }
    }

    @Override
    public void afterSync(Runnable then) {
      throw new UnsupportedOperationException("an acceptor does not use afterSync");
    }

    @Override
    public void dropBeforeCheckpoint() {
      throw new UnsupportedOperationException("the store of a passive acceptor deletes old records"
          + " itself");
    }
  }
}
