package io.synod.codec;

import io.synod.api.message.BroadcastMessage.Decided;
import io.synod.api.message.BroadcastMessage.Decisions;
import io.synod.api.message.BroadcastMessage.FetchDecisions;
import io.synod.api.message.BroadcastMessage.FetchSnapshot;
import io.synod.api.message.BroadcastMessage.FetchSnapshotChunk;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.BroadcastMessage.SnapshotChunk;
import io.synod.api.message.BroadcastMessage.SnapshotOffer;
import io.synod.api.message.ElectionMessage.Alive;
import io.synod.api.message.ElectionMessage.LeaseGranted;
import io.synod.api.message.ElectionMessage.LeaseReleased;
import io.synod.api.message.ElectionMessage.Recovered;
import io.synod.api.message.ElectionMessage.RequestLease;
import io.synod.api.message.PluginMessage;
import io.synod.api.message.ReplicationMessage.AllowedLevel;
import io.synod.api.message.ReplicationMessage.FeedPart;
import io.synod.api.message.ReplicationMessage.FetchFeed;
import io.synod.api.message.ReplicationMessage.Forward;
import io.synod.api.message.ReplicationMessage.ForwardRefused;
import io.synod.api.message.ReplicationMessage.LeaseReadIndex;
import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.message.ReplicationMessage.MachineProgress;
import io.synod.api.message.ReplicationMessage.MachineReport;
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
import java.util.stream.IntStream;

/** Reads and writes the messages between nodes, except those of the register. */
final class PeerMessages {
  private PeerMessages() {}

  private static void feed(TypeRegistry registry) {
    registry.add(WireIds.FETCH_FEED, FetchFeed.class,
        (out, m) -> {
          out.instance(m.after());
          out.instance(m.upTo());
          out.writeBoolean(m.fromFiles());
        },
        in -> new FetchFeed(in.instance(), in.instance(), in.flag()));
    registry.add(WireIds.FEED_PART, FeedPart.class,
        (out, m) -> {
          out.instance(m.after());
          out.blobs(m.values());
        },
        in -> new FeedPart(in.instance(), in.blobs()));
  }

  static void register(TypeRegistry registry) {
    feed(registry);
    election(registry);
    broadcast(registry);
    snapshots(registry);
    replication(registry);
    machines(registry);
    stateHashes(registry);
    resultHashes(registry);
    admission(registry);
    ReconfigMessages.register(registry);
    AbdMessages.register(registry);
    LinkMessages.register(registry);
    ClusterMessages.register(registry);
    HostMessages.register(registry);
    restart(registry);
    registry.add(WireIds.PLUGIN_MESSAGE, PluginMessage.class,
        (out, m) -> {
          out.text(m.plugin());
          out.bytes(m.bytes());
        },
        in -> new PluginMessage(in.text(), in.bytes()));
  }

  private static void election(TypeRegistry registry) {
    registry.add(WireIds.ALIVE, Alive.class, PeerMessages::alive, PeerMessages::alive);
    registry.add(WireIds.RECOVERED, Recovered.class,
        (out, m) -> out.byNode(m.epochs(), PeerMessages::epoch),
        in -> new Recovered(in.byNode(PeerMessages::epoch)));
    leases(registry);
    settings(registry);
  }

  private static void alive(WireOutput out, Alive alive) {
    out.byNode(alive.epochs(), PeerMessages::epoch);
    out.optionalNode(alive.trusted());
  }

  private static Alive alive(WireInput in) {
    return new Alive(in.byNode(PeerMessages::epoch), in.optionalNode());
  }

  private static void settings(TypeRegistry registry) {
    registry.add(WireIds.RUNNING_SETTINGS, RunningSettings.class,
        (out, m) -> {
          out.texts(m.values());
          out.writeBoolean(m.stored());
          out.writeBoolean(m.asks());
        },
        in -> new RunningSettings(in.texts(), in.flag(), in.flag()));
    registry.add(WireIds.COMMON_HEARTBEAT, CommonHeartbeat.class,
        (out, m) -> {
          alive(out, m.alive());
          out.writeBoolean(m.first());
          out.writeBoolean(m.differs());
        },
        in -> new CommonHeartbeat(alive(in), in.flag(), in.flag()));
  }

  private static void leases(TypeRegistry registry) {
    registry.add(WireIds.REQUEST_LEASE, RequestLease.class,
        (out, m) -> {
          out.any(m.number());
          out.number(m.nanos());
          out.writeByte(m.held() ? 1 : 0);
        },
        in -> new RequestLease(in.any(), in.number(), in.flag()));
    registry.add(WireIds.LEASE_GRANTED, LeaseGranted.class,
        (out, m) -> out.any(m.number()),
        in -> new LeaseGranted(in.any()));
    registry.add(WireIds.LEASE_RELEASED, LeaseReleased.class,
        (out, m) -> out.any(m.number()),
        in -> new LeaseReleased(in.any()));
  }

  private static Long epoch(long number) {
    if (number < 0 || number > WireInput.MAX_NUMBER) {
      throw new IllegalArgumentException("an epoch out of range: " + number);
    }
    return number;
  }

  private static void broadcast(TypeRegistry registry) {
    registry.add(WireIds.DECIDED, Decided.class,
        (out, m) -> {
          out.ballot(m.ballot());
          out.instance(m.upTo());
        },
        in -> new Decided(in.ballot(), in.instance()));
    registry.add(WireIds.NODE_PROGRESS, NodeProgress.class,
        (out, m) -> {
          out.instance(m.decided());
          out.instance(m.retained());
          out.incarnation(m.incarnation());
          out.era(m.active());
        },
        in -> new NodeProgress(in.instance(), in.instance(), in.incarnation(), in.era()));
    registry.add(WireIds.FETCH_SNAPSHOT, FetchSnapshot.class,
        (out, m) -> out.instance(m.after()), in -> new FetchSnapshot(in.instance()));
    registry.add(WireIds.SNAPSHOT_PENDING, SnapshotPending.class,
        (out, m) -> out.text(m.refusal()), in -> new SnapshotPending(in.text()));
    registry.add(WireIds.FETCH_DECISIONS, FetchDecisions.class,
        (out, m) -> {
          out.instance(m.from());
          out.count(m.maxBytes());
        },
        in -> new FetchDecisions(in.instance(), in.count()));
    registry.add(WireIds.DECISIONS, Decisions.class,
        (out, m) -> {
          out.ballot(m.ballot());
          out.instance(m.first());
          out.values(m.values());
          out.instance(m.decided());
        },
        in -> new Decisions(in.ballot(), in.instance(), in.values(), in.instance()));
  }

  private static void snapshots(TypeRegistry registry) {
    registry.add(WireIds.SNAPSHOT_OFFER, SnapshotOffer.class,
        (out, m) -> {
          out.ballot(m.ballot());
          out.instance(m.last());
          out.number(m.length());
        },
        in -> new SnapshotOffer(in.ballot(), in.instance(), in.number()));
    registry.add(WireIds.FETCH_SNAPSHOT_CHUNK, FetchSnapshotChunk.class,
        (out, m) -> {
          out.instance(m.last());
          out.number(m.offset());
          out.count(m.maxBytes());
        },
        in -> new FetchSnapshotChunk(in.instance(), in.number(), in.count()));
    registry.add(WireIds.SNAPSHOT_CHUNK, SnapshotChunk.class,
        (out, m) -> {
          out.instance(m.last());
          out.number(m.length());
          out.number(m.offset());
          out.bytes(m.bytes());
        },
        in -> new SnapshotChunk(in.instance(), in.number(), in.number(), in.bytes()));
  }

  private static void replication(TypeRegistry registry) {
    registry.add(WireIds.FORWARD, Forward.class,
        (out, m) -> out.blobs(m.entries()), in -> new Forward(in.blobs()));
    registry.add(WireIds.FORWARD_REFUSED, ForwardRefused.class,
        (out, m) -> {
          out.optionalNode(m.leader());
          out.writeBoolean(m.overloaded());
        },
        in -> new ForwardRefused(in.optionalNode(), in.flag()));
    registry.add(WireIds.LOG_FORMAT, LogFormat.class,
        (out, m) -> {
          out.count(m.version());
          out.writeBoolean(m.asks());
        },
        in -> new LogFormat(in.count(), in.flag()));
    registry.add(WireIds.ALLOWED_LEVEL, AllowedLevel.class,
        (out, m) -> {
          out.count(m.level());
          out.writeBoolean(m.asks());
        },
        in -> new AllowedLevel(in.count(), in.flag()));
    registry.add(WireIds.RAISE_LEVEL, RaiseLevel.class,
        (out, m) -> out.count(m.level()), in -> new RaiseLevel(in.count()));
    registry.add(WireIds.SKIP, Skip.class,
        (out, m) -> {
          out.instance(m.instance());
          out.count(m.index());
          WireEnums.SKIP_STATUSES.write(out, m.status());
        },
        in -> new Skip(in.instance(), in.count(), WireEnums.SKIP_STATUSES.read(in)));
    registry.add(WireIds.READ_INDEX, ReadIndex.class,
        (out, m) -> out.any(m.request()), in -> new ReadIndex(in.any()));
    registry.add(WireIds.LEASE_READ_INDEX, LeaseReadIndex.class,
        (out, m) -> out.any(m.request()), in -> new LeaseReadIndex(in.any()));
    registry.add(WireIds.READ_INDEX_REPLY, ReadIndexReply.class,
        (out, m) -> {
          out.any(m.request());
          out.instance(m.index());
        },
        in -> new ReadIndexReply(in.any(), in.instance()));
    registry.add(WireIds.REQUEST_TIME, RequestTime.class,
        (out, m) -> out.any(m.nanos()), in -> new RequestTime(in.any()));
    registry.add(WireIds.TIME_REPLY, TimeReply.class,
        (out, m) -> {
          out.any(m.asked());
          out.any(m.wallMillis());
          out.any(m.entryMillis());
          out.any(m.ageNanos());
          out.any(m.shownMillis());
        },
        in -> new TimeReply(in.any(), in.any(), in.any(), in.any(), in.any()));
  }

  private static void machines(TypeRegistry registry) {
    registry.add(WireIds.MACHINE_REPORT, MachineReport.class,
        (out, m) -> {
          out.writeBoolean(m.lags());
          out.writeBoolean(m.takesSnapshot());
        },
        in -> new MachineReport(in.flag(), in.flag()));
    registry.add(WireIds.MACHINE_PROGRESS, MachineProgress.class,
        (out, m) -> {
          out.instance(m.applied());
          out.any(m.lagNanos());
        },
        in -> new MachineProgress(in.instance(), in.any()));
  }

  private static void resultHashes(TypeRegistry registry) {
    registry.add(WireIds.RESULT_SUM, ResultSum.class,
        (out, m) -> {
          out.any(m.run());
          out.instance(m.after());
          out.instance(m.upTo());
          out.any(m.sum());
        },
        in -> new ResultSum(in.any(), in.instance(), in.instance(), in.any()));
    registry.add(WireIds.REQUEST_RESULTS, RequestResults.class,
        (out, m) -> {
          out.instance(m.after());
          out.instance(m.upTo());
        },
        in -> new RequestResults(in.instance(), in.instance()));
    registry.add(WireIds.RESULT_LIST, ResultList.class,
        (out, m) -> {
          out.instance(m.after());
          out.count(m.instances().size());
          for (ResultList.Hashes one : m.instances()) {
            out.instance(one.instance());
            out.any(one.sum());
            out.bytes(one.entries());
          }
        },
        in -> new ResultList(in.instance(), IntStream.range(0, in.elements(3))
            .mapToObj(i -> new ResultList.Hashes(in.instance(), in.any(), in.bytes())).toList()));
  }

  private static void stateHashes(TypeRegistry registry) {
    registry.add(WireIds.REQUEST_STATE_HASH, RequestStateHash.class,
        (out, m) -> out.instance(m.instance()), in -> new RequestStateHash(in.instance()));
    registry.add(WireIds.STATE_HASH, StateHash.class,
        (out, m) -> {
          out.instance(m.instance());
          WireEnums.HASH_STATUSES.write(out, m.status());
          out.text(m.version());
          out.text(m.text());
        },
        in -> new StateHash(in.instance(), WireEnums.HASH_STATUSES.read(in), in.text(), in.text()));
  }

  private static void admission(TypeRegistry registry) {
    registry.add(WireIds.ANNOUNCE_STORE, AnnounceStore.class,
        (out, m) -> out.incarnation(m.incarnation()), in -> new AnnounceStore(in.incarnation()));
    registry.add(WireIds.KNOWN_STORE, KnownStore.class,
        (out, m) -> {
          out.incarnation(m.asked());
          out.incarnation(m.known());
        },
        in -> new KnownStore(in.incarnation(), in.incarnation()));
    registry.add(WireIds.COMPARE_SETTINGS, CompareSettings.class,
        (out, m) -> out.texts(m.values()), in -> new CompareSettings(in.texts()));
    registry.add(WireIds.SETTINGS_EQUAL, SettingsEqual.class,
        (out, m) -> { }, in -> new SettingsEqual());
    registry.add(WireIds.STORE_LOST, StoreLost.class,
        (out, m) -> out.incarnation(m.lost()), in -> new StoreLost(in.incarnation()));
  }

  private static void restart(TypeRegistry registry) {
    registry.add(WireIds.REQUEST_MARK, RequestMark.class,
        (out, m) -> {
          out.incarnation(m.store());
          out.any(m.question());
        },
        in -> new RequestMark(in.incarnation(), in.any()));
    registry.add(WireIds.MARK, Mark.class,
        (out, m) -> {
          out.any(m.question());
          out.mark(m.known());
        },
        in -> new Mark(in.any(), in.mark()));
    registry.add(WireIds.RECORD_START, RecordStart.class,
        (out, m) -> {
          out.incarnation(m.store());
          out.start(m.known());
          out.start(m.start());
        },
        in -> new RecordStart(in.incarnation(), in.start(), in.start()));
    registry.add(WireIds.START_RECORDED, StartRecorded.class,
        (out, m) -> {
          out.incarnation(m.store());
          out.start(m.start());
        },
        in -> new StartRecorded(in.incarnation(), in.start()));
    registry.add(WireIds.LOG_STATE, LogState.class,
        (out, m) -> {
          out.incarnation(m.store());
          out.start(m.start());
          out.logPoint(m.applied());
          out.writeBoolean(m.answer());
        },
        in -> new LogState(in.incarnation(), in.start(), in.logPoint(), in.flag()));
    registry.add(WireIds.LOG_DIFFERS, LogDiffers.class,
        (out, m) -> {
          out.logPoint(m.at());
          out.nodes(m.alike());
        },
        in -> new LogDiffers(in.logPoint(), in.nodes()));
  }
}
