package io.synod.codec;

import io.synod.api.abd.Tag;
import io.synod.api.log.AppliedCommand;
import io.synod.api.log.Position;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.DiskState;
import io.synod.api.message.AbdMessage.Complete;
import io.synod.api.message.AbdMessage.Read;
import io.synod.api.message.AbdMessage.ReadAck;
import io.synod.api.message.AbdMessage.Write;
import io.synod.api.message.AbdMessage.WriteAck;
import io.synod.api.message.BroadcastMessage.Decided;
import io.synod.api.message.BroadcastMessage.Decisions;
import io.synod.api.message.BroadcastMessage.FetchDecisions;
import io.synod.api.message.BroadcastMessage.FetchSnapshot;
import io.synod.api.message.BroadcastMessage.FetchSnapshotChunk;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.BroadcastMessage.SnapshotChunk;
import io.synod.api.message.BroadcastMessage.SnapshotOffer;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.OpenSession;
import io.synod.api.message.ClientMessage.Ping;
import io.synod.api.message.ClientMessage.Pong;
import io.synod.api.message.ClientMessage.Query;
import io.synod.api.message.ClientMessage.QueryResult;
import io.synod.api.message.ClientMessage.Refusal;
import io.synod.api.message.ClientMessage.Result;
import io.synod.api.message.ClientMessage.SessionOpened;
import io.synod.api.message.ClientMessage.Submit;
import io.synod.api.message.ElectionMessage.Alive;
import io.synod.api.message.ElectionMessage.LeaseGranted;
import io.synod.api.message.ElectionMessage.LeaseReleased;
import io.synod.api.message.ElectionMessage.Recovered;
import io.synod.api.message.ElectionMessage.RequestLease;
import io.synod.api.message.HostMessage;
import io.synod.api.message.Labeled;
import io.synod.api.message.LinkMessage;
import io.synod.api.message.Message;
import io.synod.api.message.PluginMessage;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.ReconfigMessage.ChangeSignal;
import io.synod.api.message.ReconfigMessage.ConfigurationActive;
import io.synod.api.message.ReconfigMessage.Notice;
import io.synod.api.message.ReconfigMessage.PendingChange;
import io.synod.api.message.ReconfigMessage.ReconfigurationProgress;
import io.synod.api.message.ReconfigMessage.RequestReconfiguration;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.ConfirmLeadership;
import io.synod.api.message.RegisterMessage.LeadershipConfirmed;
import io.synod.api.message.RegisterMessage.Nack;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.ReadLeaseGranted;
import io.synod.api.message.RegisterMessage.RelayedAccept;
import io.synod.api.message.RegisterMessage.RequestReadLease;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.message.ReplicationMessage.AllowedLevel;
import io.synod.api.message.ReplicationMessage.AwaitForwarded;
import io.synod.api.message.ReplicationMessage.Forward;
import io.synod.api.message.ReplicationMessage.ForwardRefused;
import io.synod.api.message.ReplicationMessage.ForwardedDecided;
import io.synod.api.message.ReplicationMessage.LeaseReadIndex;
import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.message.ReplicationMessage.RaiseLevel;
import io.synod.api.message.ReplicationMessage.ReadIndex;
import io.synod.api.message.ReplicationMessage.ReadIndexReply;
import io.synod.api.message.ReplicationMessage.RequestResults;
import io.synod.api.message.ReplicationMessage.RequestStateHash;
import io.synod.api.message.ReplicationMessage.RequestTime;
import io.synod.api.message.ReplicationMessage.ResultList;
import io.synod.api.message.ReplicationMessage.ResultSum;
import io.synod.api.message.ReplicationMessage.Skip;
import io.synod.api.message.ReplicationMessage.SnapshotPending;
import io.synod.api.message.ReplicationMessage.StateHash;
import io.synod.api.message.ReplicationMessage.TimeReply;
import io.synod.api.message.StoreCheckMessage;
import io.synod.api.message.StoreCheckMessage.AnnounceStore;
import io.synod.api.message.StoreCheckMessage.CommonHeartbeat;
import io.synod.api.message.StoreCheckMessage.CompareSettings;
import io.synod.api.message.StoreCheckMessage.KnownStore;
import io.synod.api.message.StoreCheckMessage.LogDiffers;
import io.synod.api.message.StoreCheckMessage.LogState;
import io.synod.api.message.StoreCheckMessage.Mark;
import io.synod.api.message.StoreCheckMessage.RecordStart;
import io.synod.api.message.StoreCheckMessage.RequestMark;
import io.synod.api.message.StoreCheckMessage.RunningSettings;
import io.synod.api.message.StoreCheckMessage.SettingsEqual;
import io.synod.api.message.StoreCheckMessage.StartRecorded;
import io.synod.api.message.StoreCheckMessage.StoreLost;
import io.synod.api.model.Authority;
import io.synod.api.model.Ballot;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.LogPoint;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Role;
import io.synod.api.model.StoreMark;
import io.synod.api.model.StoreStart;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.AbdRewriteStart;
import io.synod.api.storage.DurableRecord.Activated;
import io.synod.api.storage.DurableRecord.Checkpoint;
import io.synod.api.storage.DurableRecord.ClockOffset;
import io.synod.api.storage.DurableRecord.DecidedUpTo;
import io.synod.api.storage.DurableRecord.EpochStarted;
import io.synod.api.storage.DurableRecord.HighestDecidedBallot;
import io.synod.api.storage.DurableRecord.Learned;
import io.synod.api.storage.DurableRecord.OldCopy;
import io.synod.api.storage.DurableRecord.PeerStore;
import io.synod.api.storage.DurableRecord.PeerStoreSeen;
import io.synod.api.storage.DurableRecord.PluginRecord;
import io.synod.api.storage.DurableRecord.Promised;
import io.synod.api.storage.DurableRecord.RecentStarts;
import io.synod.api.storage.DurableRecord.RegisterCopy;
import io.synod.api.storage.DurableRecord.StoreConfirmed;
import io.synod.api.storage.DurableRecord.StoredPhase1c;
import io.synod.api.storage.DurableRecord.StoredSetting;
import io.synod.api.storage.DurableRecord.Voted;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One or more records of every kind, with edge cases among them. */
final class Samples {
  static final NodeId N1 = NodeId.of("n1");
  static final Ballot BALLOT = new Ballot(300, N1, 2);
  static final Ballot HIGHEST =
      new Ballot(Ballot.MAX_N, NodeId.of("x".repeat(64)), Integer.MAX_VALUE);
  static final Incarnation STORE = new Incarnation(-7);
  static final Tag TAG = new Tag(Tag.MAX_SEQUENCE, NodeId.of("n2"));
  static final InstanceId AT = InstanceId.of(70_000);

  private Samples() {}

  private static final StoreStart START = new StoreStart(12, Long.MIN_VALUE);
  private static final StoreMark MARK = new StoreMark(START, HIGHEST, AT);

  static List<Message> messages() {
    return Stream.of(ofLayers(), ofStores(), ofHosts()).flatMap(List::stream).toList();
  }

  private static List<Message> ofHosts() {
    return List.of(
        new HostMessage.Heartbeat(-7, Long.MIN_VALUE, "h1:7371", -1, false, true),
        new HostMessage.Envelope(-7, 12, 13, 14, new LinkMessage.Probe(-8)),
        new HostMessage.Missing(14, 13),
        new HostMessage.Call(-9, HostMessage.Call.Kind.AWAIT, new byte[] {1}),
        new HostMessage.Answer(-9, HostMessage.Answer.Status.UNKNOWN, new byte[] {2}));
  }

  private static List<Message> ofStores() {
    return List.of(
        new Labeled(new ClusterId(-3), new AnnounceStore(STORE)),
        new ReplicationMessage.MachineReport(true, false),
        new ReplicationMessage.MachineProgress(InstanceId.of(9), 2_500_000_000L),
        new ReplicationMessage.FetchFeed(InstanceId.NONE, InstanceId.of(9), true),
        new ReplicationMessage.FeedPart(InstanceId.of(3), List.of(new byte[] {1, 2})),
        new StoreCheckMessage.AnnounceCluster(new ClusterId(-3), STORE, Incarnation.PRESENT),
        new AnnounceStore(STORE), new KnownStore(STORE, STORE),
        new KnownStore(STORE, new Incarnation(Long.MIN_VALUE)), new StoreLost(STORE),
        new CompareSettings(new TreeMap<>()), new SettingsEqual(),
        new RunningSettings(new TreeMap<>(Map.of("synod.election", "lease")), true, false),
        new CommonHeartbeat(new Alive(Map.of(N1, 3L), Optional.of(N1)), false, true),
        new CompareSettings(new TreeMap<>(Map.of("synod.quorum", "grid:rows=2", "a", ""))),
        new LogState(STORE, START, new LogPoint(AT, -1), true),
        new LogDiffers(LogPoint.EMPTY, List.of(N1)),
        new RequestMark(STORE, 17), new Mark(-17, StoreMark.NONE), new Mark(17, MARK),
        new RecordStart(STORE, StoreStart.NONE, START), new StartRecorded(STORE, START));
  }

  private static List<Message> ofLayers() {
    return List.of(
        new Prepare(BALLOT, Era.ZERO, InstanceId.FIRST), new Prepare(HIGHEST, new Era(4), AT),
        new Promise(BALLOT, STORE, true, AT, AT, Era.ZERO, new Era(1), Map.of(), List.of()),
        new Promise(
            BALLOT, STORE, false, AT, AT, new Era(3), new Era(4),
            Map.of(new Era(3), configuration(), new Era(4), configuration()), votes()),
        new StartBallot(phase1c()), new StartBallot(phase1c(), true),
        new BallotStarted(BALLOT, STORE, InstanceId.NONE),
        new Accept(BALLOT, AT, List.of(value(100)), InstanceId.NONE),
        new Accept(BALLOT, AT, List.of(value(1), Value.SKIP, value(5000)), AT),
        new RelayedAccept(
            new Accept(BALLOT, AT, List.of(value(100)), AT), List.of(NodeId.of("n3"))),
        new Accepted(BALLOT, STORE, AT), new ConfirmLeadership(BALLOT, -1),
        new LeadershipConfirmed(BALLOT, STORE, Long.MAX_VALUE), new Nack(BALLOT, STORE, HIGHEST),
        new RequestReadLease(BALLOT, 3, 500_000_000), new ReadLeaseGranted(BALLOT, STORE, 3),
        new Alive(Map.of(), Optional.empty()),
        new Alive(Map.of(N1, 3L, NodeId.of("n10"), 0L), Optional.of(N1)),
        new Recovered(Map.of(N1, 9L)),
        new RequestLease(-4, 1_000_000_000, true), new LeaseGranted(1L << 61), new LeaseReleased(7),
        new Decided(BALLOT, AT), new NodeProgress(AT, InstanceId.FIRST, STORE, new Era(7)),
        new FetchDecisions(AT, 1 << 20),
        new Decisions(Ballot.BOTTOM, AT, List.of(), AT),
        new Decisions(BALLOT, AT, List.of(value(9), value(10)), AT),
        new SnapshotOffer(BALLOT, AT, 1L << 40), new FetchSnapshotChunk(AT, 1L << 33, 65_536),
        new SnapshotChunk(AT, 1L << 40, 12, new byte[] {1, 2, 3}),
        new SnapshotChunk(AT, 0, 0, new byte[0]), new RequestResults(AT, AT.next()),
        new Forward(List.of()), new Forward(List.of(new byte[] {4})),
        new Forward(List.of(new byte[0], new byte[200], new byte[] {1})),
        new ForwardRefused(Optional.of(N1), false), new ForwardRefused(Optional.empty(), true),
        new RequestStateHash(AT), new StateHash(AT, StateHash.HashStatus.DONE, "2", "00ff"),
        new ReadIndex(-5), new LeaseReadIndex(-5), new ReadIndexReply(1L << 50, AT),
        new Skip(AT, 17, Skip.SkipStatus.WANTED), new Skip(AT, 0, Skip.SkipStatus.SKIPPED),
        new LinkMessage.Arriving(), new LinkMessage.Receiving(), new LinkMessage.Probe(-8),
        new LinkMessage.Echo(-8), new AwaitForwarded(-8), new ForwardedDecided(-8, AT),
        new AllowedLevel(4, true), new RaiseLevel(5), new FetchSnapshot(AT), new LogFormat(3, true),
        new SnapshotPending("no room"), new ResultSum(-3, AT, AT.next(), -4),
        new ResultList(AT, List.of(new ResultList.Hashes(AT.next(), -4, new byte[] {1, 2}))),
        new RequestTime(-8), new TimeReply(-8, 1L << 41, 1L << 40, -1, Long.MAX_VALUE),
        new BallotStarted(HIGHEST, STORE, AT), new ConfigurationActive(new Era(5), configuration()),
        new RequestReconfiguration(-7, new Era(4), configuration()), news(Optional.empty()),
        news(Optional.of(new ChangeOutcome.Active(
            new Era(5), configuration(), List.of(NodeId.of("n1"), NodeId.of("n2"))))),
        news(Optional.of(new ChangeOutcome.Refused("era 5 is active, not 4"))),
        news(Optional.of(new ChangeOutcome.NotLeader(Optional.of(NodeId.of("n2"))))),
        news(Optional.of(new ChangeOutcome.NotLeader(Optional.empty()))),
        news(Optional.of(new ChangeOutcome.Indeterminate("nobody answers"))),
        new ChangeSignal(-9, ReconfigMessage.Signal.TOO_LATE),
        new ReconfigMessage.InspectConfiguration(-9, configuration(), configuration().quorum("x")),
        new ReconfigMessage.ConfigurationInspected(-9, "no such plugin", 1L << 31),
        new ReconfigMessage.InspectMaster(-9, new Ballot(4, N1, 2)),
        new ReconfigMessage.MasterInspected(-9, "synod.master.servers is missing"),
        new ConfigurationActive(new Era(6), configuration().authority(Authority.MASTER)),
        new Notice(true, DiskState.GOOD, List.of(new PendingChange(Long.MAX_VALUE, "remove n2"))),
        new PluginMessage("zones", new byte[] {1, 2}), new PluginMessage("a.B_c-9", new byte[0]),
        new Read(1L << 40, "x"), new ReadAck(1, Tag.NONE, new byte[0], Tag.NONE),
        new ReadAck(1L << 40, TAG, new byte[] {7}, new Tag(6, N1)),
        new Write(3, "a name, über", TAG, new byte[300]), new WriteAck(3),
        new Complete(Map.of()), new Complete(Map.of("x", TAG, "y", Tag.NONE)));
  }

  static List<ClientMessage> clientMessages() {
    return List.of(
        new OpenSession(Long.MIN_VALUE), new SessionOpened(-3, 44),
        new Submit(44, 1, 0, List.of(new byte[128])),
        new Submit(44, 2, 1, List.of(new byte[] {1}, new byte[0])),
        new Submit(44, 4, 1, List.of()),
        new Result(44, 2, new Outcome.Applied(AT, new byte[] {9})),
        new Result(44, 2, new Outcome.Applied(AT, new byte[0])),
        new Result(44, 2, new Outcome.ResultDropped(AT, "über 16 MB")),
        new Result(44, 2, new Outcome.Rejected(Outcome.Rejected.Reason.STATE_MACHINE, "no")),
        new Result(44, 3, new Outcome.Rejected(Outcome.Rejected.Reason.SKIPPED, "")),
        new Query(1, ReadMode.LINEARIZABLE, InstanceId.NONE, new byte[] {1}),
        new Query(2, ReadMode.STALE, AT, new byte[0]),
        new Query(3, ReadMode.LEASE, InstanceId.NONE, new byte[0]),
        new Query(4, ReadMode.LEASE, InstanceId.NONE, new byte[] {2}),
        new QueryResult(1, AT, new byte[] {8}),
        new Refusal(Refusal.Kind.OVERLOADED, 44, 2, "64 MB of commands are waiting: try later"),
        new Refusal(Refusal.Kind.INVALID, -1, -2, "über 1 MB"), new Ping(44), new Pong(),
        new ClientMessage.Members(new Era(3), List.of("a:1", "[::1]:7371")),
        new ClientMessage.Working(true), new ClientMessage.Working(false),
        new ClientMessage.Results(44, 7, InstanceId.of(9), List.of(new byte[0], new byte[] {1})),
        new ClientMessage.ReadLog(5, Position.START, 1 << 20),
        new ClientMessage.LogResult(5, false, new Position("c", AT, Position.END, -7), List.of(
            new AppliedCommand(
                new Position("c", AT, 3, -7), 9, new byte[2], List.of(new byte[1])))),
        new ClientMessage.Stalled("no leader is known"),
        new ClientMessage.Join("n4@h:1", Optional.of(Era.ZERO)),
        new ClientMessage.Joining("", Optional.of(new ChangeOutcome.Refused("no"))),
        new ClientMessage.Joining(
            "", Optional.of(new ChangeOutcome.Refused("later", ChangeOutcome.Refused.Kind.BUSY))),
        new ClientMessage.Hosts("a:1", List.of("[::1]:7371")),
        new ClientMessage.OpenChannel(3, "orders"), new ClientMessage.CloseChannel(3),
        new ClientMessage.ChannelState(
            3, ClientMessage.ChannelState.Kind.NOT_HERE, 17, List.of("a:1"), "it has moved"),
        new ClientMessage.InChannel(3, new Submit(44, 1, 0, List.of(new byte[] {1}))));
  }

  static List<DurableRecord> records() {
    return List.of(
        new EpochStarted(1), new Promised(BALLOT), new Voted(BALLOT, AT, List.of(value(128))),
        new Voted(HIGHEST, AT, List.of(value(3), Value.SKIP)), new StoredPhase1c(phase1c()),
        new Learned(AT, List.of(value(77))), new DecidedUpTo(AT), new PeerStoreSeen(N1, STORE),
        new RegisterCopy("x", TAG, new byte[] {1, 2}), new AbdRewriteStart(7),
        new StoredSetting("synod.register", "stable"),
        new RecentStarts(List.of(START)), new RecentStarts(List.of(StoreStart.NONE, START)),
        new PeerStore(N1, STORE, MARK), new OldCopy(N1),
        new PluginRecord("zones", "über", Optional.of(new byte[] {3})),
        new PluginRecord("zones", "n1", Optional.empty()),
        new StoreConfirmed(), new HighestDecidedBallot(HIGHEST),
        new ClockOffset(-5), new Activated(new Era(2), configuration()),
        new Checkpoint(
            3, true, Map.of(N1, STORE, NodeId.of("n2"), new Incarnation(5)), BALLOT,
            Optional.of(phase1c()), AT, AT, new Era(1), eras(), HIGHEST, AT, votes()),
        new Checkpoint(
            0, false, Map.of(), Ballot.BOTTOM, Optional.empty(), InstanceId.NONE,
            InstanceId.NONE, Era.ZERO, new KnownConfigurations(Era.ZERO, Era.ZERO, Map.of()),
            Ballot.BOTTOM, InstanceId.NONE, List.of()));
  }

  static Value value(int size) {
    byte[] bytes = new byte[size];
    for (int i = 1; i < size; i++) {
      bytes[i] = (byte) (i * 31);
    }
    bytes[0] = (byte) Value.Kind.BATCH.ordinal();
    return Value.of(bytes);
  }

  private static List<Vote> votes() {
    return List.of(
        new Vote(InstanceId.FIRST, BALLOT, Value.SKIP), new Vote(AT, HIGHEST, value(40)));
  }

  private static KnownConfigurations eras() {
    return new KnownConfigurations(
        new Era(2), new Era(3), Map.of(
            new Era(2), configuration(),
            new Era(3), configuration().mode(ConsensusMode.CLASSIC)));
  }

  private static Phase1c phase1c() {
    return new Phase1c(
        BALLOT, new Era(2), configuration(), AT, List.of(value(20), Value.SKIP));
  }

  private static Configuration configuration() {
    return new Configuration(
        List.of(
            Member.initial("n1", "127.0.0.1:7001"), Member.initial("n2", "host.example:7002"),
            new Member(NodeId.of("d"), STORE, URI.create("disk:///mnt/a"), Role.PASSIVE),
            new Member(NodeId.of("l"), STORE, URI.create("node://[::1]:1"), Role.LEARNER)),
        "majority");
  }

  private static ReconfigurationProgress news(Optional<ChangeOutcome> outcome) {
    return new ReconfigurationProgress(Long.MIN_VALUE, "n4 has learned up to instance 7 of 9",
        outcome);
  }
}
