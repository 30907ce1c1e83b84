package io.synod.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.synod.api.abd.Tag;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Release;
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
import io.synod.api.transport.MessageCodec.MalformedException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Reads and writes the records of journals and of passive acceptors. A record of version 1 begins
 * with the number of its type. One of a later version begins with {@link WireIds#RECORD_FORMAT} and
 * that version, so that this release can tell it from a damaged one.
 */
final class JournalRecords {
  private static final int VERSION = 1;
  /** Kryo adds 2 to the numbers that it writes. */
  private static final byte FORMAT_FOLLOWS = WireIds.RECORD_FORMAT + 2;

  private JournalRecords() {}

  static void refuseLaterFormat(ByteBuffer record) throws MalformedException {
    int at = record.position();
    if (record.remaining() > 1 && record.get(at) == FORMAT_FOLLOWS) {
      int version = Byte.toUnsignedInt(record.get(at + 1));
      if (version > VERSION) {
        throw new MalformedException(Release.current().cannotRead("it", version, VERSION), null);
      }
    }
  }

  /**
   * A setting has the bytes of a register's copy with the tag that no write has. Every release
   * reads and ignores such a copy, so a node can record its settings and still go back.
   */
  static DurableRecord toStored(DurableRecord record) {
    return record instanceof StoredSetting setting
        ? new RegisterCopy(setting.key(), Tag.NONE, setting.value().getBytes(UTF_8)) : record;
  }

  static DurableRecord fromStored(DurableRecord record) {
    return record instanceof RegisterCopy copy && copy.tag().equals(Tag.NONE)
        ? new StoredSetting(copy.name(), new String(copy.value(), UTF_8)) : record;
  }

  static void register(TypeRegistry registry) {
    acceptor(registry);
    learner(registry);
    process(registry);
    replica(registry);
    registry.add(
        WireIds.CHECKPOINT, Checkpoint.class, JournalRecords::write, JournalRecords::checkpoint);
    stores(registry);
    registry.add(WireIds.PLUGIN_RECORD, PluginRecord.class, JournalRecords::writePluginRecord,
        JournalRecords::pluginRecord);
  }

  private static void writePluginRecord(WireOutput out, PluginRecord r) {
    out.text(r.plugin());
    out.text(r.key());
    out.writeBoolean(r.value().isPresent());
    r.value().ifPresent(out::bytes);
  }

  private static PluginRecord pluginRecord(WireInput in) {
    return new PluginRecord(
        in.text(), in.text(), in.flag() ? Optional.of(in.bytes()) : Optional.empty());
  }

  private static void acceptor(TypeRegistry registry) {
    registry.add(WireIds.PROMISED, Promised.class,
        (out, r) -> out.ballot(r.ballot()), in -> new Promised(in.ballot()));
    registry.add(WireIds.VOTED, Voted.class,
        (out, r) -> {
          out.ballot(r.ballot());
          out.instance(r.first());
          out.values(r.values());
        },
        in -> new Voted(in.ballot(), in.instance(), in.values()));
    registry.add(WireIds.STORED_PHASE_1C, StoredPhase1c.class,
        (out, r) -> out.phase1c(r.phase1c()), in -> new StoredPhase1c(in.phase1c()));
  }

  private static void learner(TypeRegistry registry) {
    registry.add(WireIds.LEARNED, Learned.class,
        (out, r) -> {
          out.instance(r.first());
          out.values(r.values());
        },
        in -> new Learned(in.instance(), in.values()));
    registry.add(WireIds.DECIDED_UP_TO, DecidedUpTo.class,
        (out, r) -> out.instance(r.upTo()), in -> new DecidedUpTo(in.instance()));
    registry.add(WireIds.HIGHEST_DECIDED_BALLOT, HighestDecidedBallot.class,
        (out, r) -> out.ballot(r.ballot()), in -> new HighestDecidedBallot(in.ballot()));
    registry.add(WireIds.CLOCK_OFFSET, ClockOffset.class,
        (out, r) -> out.any(r.millis()), in -> new ClockOffset(in.any()));
    registry.add(WireIds.ACTIVATED, Activated.class,
        (out, r) -> {
          out.era(r.era());
          out.configuration(r.configuration());
        },
        in -> new Activated(in.era(), in.configuration()));
  }

  private static void process(TypeRegistry registry) {
    registry.add(WireIds.EPOCH_STARTED, EpochStarted.class,
        (out, r) -> out.number(r.epoch()), in -> new EpochStarted(in.number()));
    registry.add(WireIds.PEER_STORE_SEEN, PeerStoreSeen.class,
        (out, r) -> {
          out.node(r.node());
          out.incarnation(r.incarnation());
        },
        in -> new PeerStoreSeen(in.node(), in.incarnation()));
    registry.add(WireIds.STORE_CONFIRMED, StoreConfirmed.class, (out, r) -> { },
        in -> new StoreConfirmed());
  }

  private static void replica(TypeRegistry registry) {
    registry.add(WireIds.REGISTER_COPY, RegisterCopy.class,
        (out, r) -> {
          out.text(r.name());
          out.tag(r.tag());
          out.bytes(r.value());
        },
        in -> new RegisterCopy(in.text(), in.tag(), in.bytes()));
    registry.add(WireIds.ABD_REWRITE_START, AbdRewriteStart.class,
        (out, r) -> out.number(r.epoch()), in -> new AbdRewriteStart(in.number()));
  }

  private static void stores(TypeRegistry registry) {
    registry.add(WireIds.RECENT_STARTS, RecentStarts.class,
        (out, r) -> out.starts(r.starts()), in -> new RecentStarts(in.starts()));
    registry.add(WireIds.PEER_STORE, PeerStore.class,
        (out, r) -> {
          out.node(r.node());
          out.incarnation(r.store());
          out.mark(r.mark());
        },
        in -> new PeerStore(in.node(), in.incarnation(), in.mark()));
    registry.add(WireIds.OLD_COPY, OldCopy.class,
        (out, r) -> out.node(r.peer()), in -> new OldCopy(in.node()));
  }

  private static void write(WireOutput out, Checkpoint r) {
    out.number(r.epoch());
    out.writeBoolean(r.admitted());
    out.byNode(r.seenStores(), Incarnation::number);
    out.ballot(r.promised());
    out.writeBoolean(r.phase1c().isPresent());
    r.phase1c().ifPresent(out::phase1c);
    out.instance(r.firstVote());
    out.instance(r.decidedBelow());
    out.era(r.adopted());
    out.eras(r.eras());
    out.ballot(r.highestDecidedBallot());
    out.instance(r.decided());
    out.votes(r.votes());
  }

  private static Checkpoint checkpoint(WireInput in) {
    return new Checkpoint(
        in.number(), in.flag(), in.byNode(Incarnation::new), in.ballot(), optionalOneC(in),
        in.instance(), in.instance(), in.era(), in.eras(), in.ballot(), in.instance(),
        in.votes());
  }

  private static Optional<Phase1c> optionalOneC(WireInput in) {
    return in.flag() ? Optional.of(in.phase1c()) : Optional.empty();
  }
}
