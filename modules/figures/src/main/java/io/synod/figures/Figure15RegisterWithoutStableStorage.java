package io.synod.figures;

import io.synod.figures.Answers.Ack;
import io.synod.figures.Answers.Nack;
import java.util.Set;
import java.util.TreeSet;

/**
 * Figure 15, winter: a wait-free round-based register in the crash-recovery model without stable
 * storage. More processes never crash than the nf that do. Line numbers are those of the figure. In
 * production: {@code io.synod.quorum.DisklessQuorums}, {@code
 * io.synod.register.proposer.QuorumRegister.storeLost} and {@code
 * io.synod.node.store.LostStoreNotifier}.
 */
public final class Figure15RegisterWithoutStableStorage implements Register {
  /** [READ, k, newrd]. */
  record Read(int k, int newRead) {}

  /** [WRITE, k, newwr, v]. */
  record Write(int k, int newWrite, Object v) {}

  /** RECOVERED. */
  record Recovered() {}

  private static final int INFINITY = Integer.MAX_VALUE;

  private final Channels channels;
  private final int nf;
  private final Answers answers = new Answers();
  private int read; // 3
  private int write; // 4
  private Object v; // 5
  private final Set<Integer> recovered = new TreeSet<>(); // 6
  private int newRead; // 7
  private int newWrite;

  /** One copy of the register, at one process; at most {@code nf} processes ever crash. */
  public Figure15RegisterWithoutStableStorage(Channels channels, int nf) { // 2
    this.channels = channels;
    this.nf = nf;
  }

  private int enough() { // 12, 23
    return Math.max(nf + 1, channels.n() - nf - recovered.size());
  }

  @Override
  public void read(int k, Outcome then) { // 8
    Read request = new Read(k, ++newRead);
    channels.sendToAll(request); // 10
    Set<Integer> before = new TreeSet<>(recovered); // 11
    answers.await(request, this::enough, () -> { // 12
      if (!recovered.equals(before)) { // 13
        read(k, then); // 9
      } else if (answers.hasNack()) { // 14
        then.returned(false, v); // 15
      } else {
        then.returned(true, answers.valueOfHighest()); // 17, 18
      }
    });
  }

  @Override
  public void write(int k, Object value, Outcome then) { // 19
    Write request = new Write(k, ++newWrite, value);
    channels.sendToAll(request); // 21
    Set<Integer> before = new TreeSet<>(recovered); // 22
    answers.await(request, this::enough, () -> { // 23
      if (!recovered.equals(before)) { // 24
        write(k, value, then); // 20
      } else {
        then.returned(!answers.hasNack(), value); // 25 to 28
      }
    });
  }

  @Override
  public void receive(int from, Object message) {
    if (message instanceof Read request) { // 29
      boolean late = write > request.k() || read > request.k(); // 30
      read = late ? read : request.k(); // 33
      channels.send(from, late ? new Nack(request) : new Ack(request, write, v)); // 31, 34
    } else if (message instanceof Write request) { // 35
      boolean late = write > request.k() || read > request.k(); // 36
      write = late ? write : request.k(); // 39
      v = late ? v : request.v(); // 40
      channels.send(from, late ? new Nack(request) : new Ack(request, write, null)); // 37, 41
    } else if (message instanceof Recovered) { // 42
      recovered.add(from); // 43
    }
    answers.receive(from, message);
  }

  /** The process has crashed, and is up again with nothing in its memory. */
  public void recover() { // 44
    answers.forget(); // 45
    recovered.clear();
    v = null;
    read = INFINITY;
    write = INFINITY;
    channels.sendToAll(new Recovered()); // 46
  }
}
