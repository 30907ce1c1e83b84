package io.synod.node.store;

import io.synod.api.model.StoreStart;
import io.synod.api.plugin.FixedLimit;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.DurableRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * The recent starts of this node with its store. {@link RestartCheck} compares them with the last
 * start that a peer has recorded.
 */
final class StartHistory {
  /** If a peer has missed more starts than this, its record says nothing. */
  private static final FixedLimit MAX = new FixedLimit(1024, 8);

  private final TreeMap<Long, StoreStart> starts = new TreeMap<>();
  private final int max;

  StartHistory(Settings settings) {
    this.max = MAX.in(settings);
  }

  void recover(DurableRecord record) {
    if (record instanceof DurableRecord.RecentStarts starts) {
      starts.starts().forEach(this::add);
    }
  }

  void add(StoreStart start) {
    starts.put(start.epoch(), start);
    if (starts.size() > max) {
      starts.pollFirstEntry();
    }
  }

  StoreStart last() {
    return starts.isEmpty() ? StoreStart.NONE : starts.lastEntry().getValue();
  }

  /** Whether no start is recorded. */
  boolean isEmpty() {
    return starts.isEmpty();
  }

  /** The record for a checkpoint. */
  DurableRecord record() {
    return new DurableRecord.RecentStarts(List.copyOf(new ArrayList<>(starts.values())));
  }

  /** Whether {@code known} was a start of this copy of the store, or is too old to be checked. */
  boolean contains(StoreStart known) {
    return known.equals(StoreStart.NONE) || known.equals(starts.get(known.epoch()))
        || starts.size() == max && known.epoch() < starts.firstKey();
  }
}
