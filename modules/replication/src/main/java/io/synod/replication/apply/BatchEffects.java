package io.synod.replication.apply;

import io.synod.api.effect.AppliedValue;
import io.synod.api.model.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;

/** Collects which commands of a value take effect, and their events. */
public final class BatchEffects {
  /** Gets each value when it is applied; see {@link AppliedValue}. */
  public interface Receiver {
    void applied(long timeMillis, Value value, BitSet commands, List<AppliedValue.Event> events);
  }

  private final List<AppliedValue.Event> events = new ArrayList<>();
  private BitSet commands = new BitSet();
  private int keptEvents;
  private boolean reachedMachine;

  void emit(int index, byte[] event) {
    events.add(new AppliedValue.Event(index, Objects.requireNonNull(event, "event").clone()));
  }

  void applied(int index) {
    reachedMachine = true;
    commands.set(index);
    keptEvents = events.size();
  }

  void rejected() {
    reachedMachine = true;
    dropNewEvents();
  }

  private void dropNewEvents() {
    while (events.size() > keptEvents) {
      events.remove(events.size() - 1);
    }
  }

  /** Whether the state machine has got a command. */
  boolean reachedMachine() {
    return reachedMachine;
  }

  /** Those of the commands that have taken effect. */
  List<AppliedValue.Event> events() {
    dropNewEvents();
    return events;
  }

  /** Then it collects for the next value. */
  void handOver(Receiver receiver, long timeMillis, Value value) {
    receiver.applied(
        timeMillis, value, commands, keptEvents == 0 ? List.of() : List.copyOf(events()));
    commands = new BitSet();
    events.clear();
    keptEvents = 0;
    reachedMachine = false;
  }
}
