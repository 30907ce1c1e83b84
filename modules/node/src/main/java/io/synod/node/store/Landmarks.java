package io.synod.node.store;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import io.synod.api.model.Value;
import io.synod.api.plugin.NodeContext;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.StoredSetting;
import io.synod.replication.log.LogDigests;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A few old digests of the log, with which a peer that is too far behind for {@link LogDigests} can
 * still be compared. The id of the cluster does not help there, because a copy of a cluster has the
 * same one. Two logs can only part where a new leader begins. So landmarks lie among the first
 * batches of each leader, and further ones so that a peer still knows the last that it reaches.
 */
final class Landmarks {
  static final String STORED_AS = "synod.landmarks";

  private static final int MAX = 512;
  /** The first ones may still be of the leader before, above all at a node that catches up. */
  private static final long[] MARKED_BATCHES = {1, 4, 32, 256};

  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final LogDigests log;
  private final TreeMap<InstanceId, LogPoint> points = new TreeMap<>();
  private Ballot leader = Ballot.BOTTOM;
  /** Those delivered since this node has heard of a decision of that leader. */
  private long batches;

  Landmarks(NodeContext context, TotalOrderBroadcast broadcast, LogDigests log) {
    this.context = context;
    this.broadcast = broadcast;
    this.log = log;
  }

  void recover(DurableRecord record) {
    if (record instanceof StoredSetting stored && stored.key().equals(STORED_AS)) {
      ByteBuffer in = ByteBuffer.wrap(HexFormat.of().parseHex(stored.value()));
      while (in.hasRemaining()) {
        add(new LogPoint(InstanceId.of(in.getLong()), in.getLong()));
      }
    }
  }

  /** That value is now the last one of the log. */
  void delivered(InstanceId instance, Value value) {
    Ballot latest = broadcast.highestDecidedBallot();
    if (!latest.sameLeader(leader)) {
      leader = latest;
      batches = 0;
    }
    if (value.kind() == Value.Kind.BATCH && Arrays.binarySearch(MARKED_BATCHES, ++batches) >= 0
        || instance.number() % (log.kept() / 2) == 0) {
      add(log.last());
    }
  }

  private void add(LogPoint point) {
    points.put(point.instance(), point);
    if (points.size() > MAX) {
      points.pollFirstEntry();
    }
  }

  /** The last digest that this node has of the log up to that instance. */
  Optional<LogPoint> upTo(InstanceId end) {
    return log.knows(end) ? Optional.of(log.at(end))
        : Optional.ofNullable(points.floorEntry(end)).map(Map.Entry::getValue);
  }

  /** Those after the checkpoint need no record, because a start delivers their values again. */
  void checkpointed() {
    ByteBuffer out = ByteBuffer.allocate(2 * Long.BYTES * points.size());
    points.forEach((instance, point) -> out.putLong(instance.number()).putLong(point.digest()));
    context.effects()
        .persist(new StoredSetting(STORED_AS, HexFormat.of().formatHex(out.array())));
  }
}
