package io.synod.figures;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/** Processes with reliable FIFO channels; a seed chooses the channel that delivers next. */
final class FifoNetwork<P extends Receiver> {
  private final List<P> processes = new ArrayList<>();
  private final List<Sent> underWay = new ArrayList<>();

  private record Sent(int from, int to, Object message) {}

  private record Port(int self, int n, List<Sent> underWay) implements Channels {
    @Override
    public void send(int to, Object message) {
      underWay.add(new Sent(self, to, message));
    }
  }

  FifoNetwork(int n, Function<Channels, P> create) {
    for (int p = 1; p <= n; p++) {
      processes.add(create.apply(new Port(p, n, underWay)));
    }
  }

  List<P> processes() {
    return processes;
  }

  /** Breaks the rules: takes messages in any order and loses a tenth. Returns those taken. */
  List<Object> disturb(Random random, int steps) {
    List<Object> taken = new ArrayList<>();
    while (taken.size() < steps && !underWay.isEmpty()) {
      Sent any = underWay.remove(random.nextInt(underWay.size()));
      taken.add(any.message());
      if (random.nextInt(10) > 0) {
        processes.get(any.to() - 1).receive(any.from(), any.message());
      }
    }
    return taken;
  }

  /** Delivers until nothing is left; returns the number of messages. */
  int run(Random random) {
    int count = 0;
    for (; !underWay.isEmpty(); count++) {
      Sent any = underWay.get(random.nextInt(underWay.size()));
      Sent first = underWay.stream()
          .filter(sent -> sent.from() == any.from() && sent.to() == any.to())
          .findFirst().orElseThrow();
      underWay.remove(first);
      processes.get(first.to() - 1).receive(first.from(), first.message());
    }
    return count;
  }
}
