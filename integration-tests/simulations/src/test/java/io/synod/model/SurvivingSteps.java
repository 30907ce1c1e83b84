package io.synod.model;

import io.synod.api.storage.DurableRecord;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The steps of a run in the order in which nodes took them, without those that a crash has undone.
 * A record counts if it is forced or recovered, and an answer if it leaves. So an answer that did
 * not wait for its record stays without it, and the model rejects it.
 */
final class SurvivingSteps {
  private final List<Entry> entries = new ArrayList<>();
  private final Map<Store, List<Entry>> pending = new HashMap<>();
  /** What the last crash of a store has interrupted, until the store writes again. */
  private final Map<Store, List<Entry>> inDoubt = new HashMap<>();
  private final BitSet undone = new BitSet();

  private record Entry(int index, Object cause, List<TraceStep> steps) {}

  void add(TraceStep step) {
    entries.add(new Entry(entries.size(), step, List.of(step)));
  }

  /** {@code cause} is a record or an answer. */
  void begin(Store store, Object cause, List<TraceStep> steps) {
    Entry entry = new Entry(entries.size(), cause, steps);
    entries.add(entry);
    pending.computeIfAbsent(store, any -> new ArrayList<>()).add(entry);
    inDoubt.remove(store);
  }

  /** Equal answers and records complete in the order in which they began. */
  void complete(Store store, Object cause) {
    List<Entry> own = pending.getOrDefault(store, List.of());
    find(own, cause).ifPresent(own::remove);
  }

  void crashed(Store store) {
    Optional.ofNullable(pending.remove(store)).ifPresent(interrupted -> {
      interrupted.forEach(entry -> undone.set(entry.index()));
      inDoubt.put(store, interrupted);
    });
  }

  /** A checkpoint also stands for the records before it. */
  void recovered(Store store, DurableRecord record) {
    List<Entry> own = inDoubt.getOrDefault(store, List.of());
    find(own, record).ifPresent(found -> own.stream()
        .filter(entry -> entry.equals(found) || record.startsSegment()
            && entry.index() < found.index() && entry.cause() instanceof DurableRecord)
        .forEach(entry -> undone.clear(entry.index())));
  }

  private static Optional<Entry> find(List<Entry> among, Object cause) {
    return among.stream().filter(entry -> entry.cause().equals(cause)).findFirst();
  }

  /** Without repetitions, such as the same delivery at each node. */
  List<TraceStep> list() {
    return entries.stream().filter(entry -> !undone.get(entry.index()))
        .flatMap(entry -> entry.steps().stream()).distinct().toList();
  }
}
