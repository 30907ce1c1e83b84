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
  /** For each event, what the replicas compare. */
  private final List<AppliedValue.Event> compared = new ArrayList<>();
  private BitSet commands = new BitSet();
  private int keptEvents;
  private boolean reachedMachine;

  /** {@code comparedAs} is null if the event stands for itself. */
  void emit(int index, byte[] bytes, byte[] comparedAs) {
    AppliedValue.Event event =
        new AppliedValue.Event(index, Objects.requireNonNull(bytes, "event").clone());
    events.add(event);
    compared.add(comparedAs == null ? event : new AppliedValue.Event(index, comparedAs));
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
      compared.remove(compared.size() - 1);
    }
  }

  /** Whether the state machine has got a command. */
  boolean reachedMachine() {
    return reachedMachine;
  }

  /** Those of the commands that have taken effect. */
  private List<AppliedValue.Event> events() {
    dropNewEvents();
    return events;
  }

  List<AppliedValue.Event> comparedEvents() {
    dropNewEvents();
    return compared;
  }

  /** Then it collects for the next value. */
  void handOver(Receiver receiver, long timeMillis, Value value) {
    receiver.applied(
        timeMillis, value, commands, keptEvents == 0 ? List.of() : List.copyOf(events()));
    commands = new BitSet();
    events.clear();
    compared.clear();
    keptEvents = 0;
    reachedMachine = false;
  }
}
