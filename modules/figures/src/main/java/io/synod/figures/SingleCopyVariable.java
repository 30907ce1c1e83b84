package io.synod.figures;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;

/**
 * Lynch, "Single-copy simulation": one process owns a shared variable, and performs each access in
 * one step. It needs reliable FIFO channels and tolerates no failure. A process has one operation
 * at a time. The variable starts at 0.
 */
public final class SingleCopyVariable implements Receiver {
  private final Channels channels;
  private final int owner;
  private final List<Await> waiting = new ArrayList<>();
  private long value;
  private Consumer<Long> caller;

  private record Access(LongUnaryOperator change) {}

  private record Await(int process, LongPredicate condition) {}

  private record Response(long value) {}

  /** The part of the variable at one process. */
  public SingleCopyVariable(Channels channels, int owner) {
    this.channels = channels;
    this.owner = owner;
  }

  /** Any read-modify-write; {@code then} receives the old value. */
  public void access(LongUnaryOperator change, Consumer<Long> then) {
    caller = then;
    channels.send(owner, new Access(change));
  }

  /** Instead of busy-waiting: the owner responds when the condition is true. */
  public void await(LongPredicate condition, Consumer<Long> then) {
    caller = then;
    channels.send(owner, new Await(channels.self(), condition));
  }

  @Override
  public void receive(int from, Object message) {
    if (message instanceof Access access) {
      channels.send(from, new Response(value));
      value = access.change().applyAsLong(value);
      notifyWaiting();
    } else if (message instanceof Await await) {
      waiting.add(await);
      notifyWaiting();
    } else if (message instanceof Response response) {
      caller.accept(response.value());
    }
  }

  private void notifyWaiting() {
    for (Await each : List.copyOf(waiting)) {
      if (each.condition().test(value)) {
        waiting.remove(each);
        channels.send(each.process(), new Response(value));
      }
    }
  }
}
