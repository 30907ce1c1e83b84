package io.synod.replication.feed;

import io.synod.api.effect.AppliedValue;
import io.synod.api.effect.Effects;
import io.synod.api.message.ReplicationMessage.FeedPart;
import io.synod.api.message.ReplicationMessage.FetchFeed;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Answers the {@link FeedCopy} of a new replica. Loop thread only. */
public final class FeedSupply {
  private static final int PART_BYTES = 1 << 20;

  private final Effects effects;
  private final AppliedLog log;
  /** A peer repeats its request while the disk is slow. */
  private final Set<NodeId> readingFor = new TreeSet<>();

  public FeedSupply(Effects effects, AppliedLog log) {
    this.effects = effects;
    this.log = log;
  }

  /** A peer that gets no answer asks again, and then another replica. */
  public void onRequest(NodeId from, FetchFeed request) {
    if (log.last().instance().before(request.upTo())) {
      return;
    }
    InstanceId oldest = request.fromFiles() ? log.first() : log.firstRecent();
    InstanceId first = InstanceId.max(request.after().next(), oldest);
    if (request.upTo().before(first)) {
      send(from, request, Collections.emptyIterator());
    } else if (!first.before(log.firstRecent())) {
      send(from, request, log.recentFrom(first));
    } else if (readingFor.add(from)) {
      log.archive().read(first, PART_BYTES, found -> {
        readingFor.remove(from);
        if (!found.isEmpty()) {
          send(from, request, found.iterator());
        }
      });
    }
  }

  private void send(NodeId to, FetchFeed request, Iterator<AppliedValue> values) {
    List<byte[]> part = new ArrayList<>();
    for (long bytes = 0; bytes < PART_BYTES && values.hasNext(); ) {
      AppliedValue value = values.next();
      if (request.upTo().before(value.instance())) {
        break;
      }
      ByteBuffer out = ByteBuffer.allocate(Math.toIntExact(AppliedBytes.length(value)));
      AppliedBytes.write(value, out);
      part.add(out.array());
      bytes += out.capacity();
    }
    effects.sendNow(to, new FeedPart(request.after(), part));
  }
}
