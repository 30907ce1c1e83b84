package io.synod.figures;

import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Figure 11: the retransmission module. What is s-sent to a process that stays up is s-received as
 * long as the sender does not crash. Line numbers are those of the figure. In production: {@code
 * io.synod.peers.retransmission.Retransmission} and {@code
 * io.synod.register.proposer.AcceptorProgress}.
 */
public final class Figure11Retransmission implements Receiver {
  /** ACK(m). */
  record Ack(String m) {}

  private final Channels channels;
  private final BiConsumer<Integer, String> receive;
  private final SortedMap<String, Set<Integer>> dst = new TreeMap<>(); // 3

  /** Of one process; {@code receive} gets the sender and the message that is s-received. */
  public Figure11Retransmission(Channels channels, BiConsumer<Integer, String> receive) { // 1, 2
    this.channels = channels;
    this.receive = receive;
  }

  /** The messages that a receiver has not acknowledged: xmitmsg. */
  public Set<String> unacknowledged() {
    return dst.keySet();
  }

  /** s-send m to p. */
  public void send(String m, int p) { // 4
    dst.computeIfAbsent(m, added -> new TreeSet<>()).add(p); // 5, 6
    sendToAllOf(m);
  }

  private void sendToAllOf(String m) {
    for (int p : new TreeSet<>(dst.get(m))) { // 7
      if (p != channels.self()) { // 8
        channels.send(p, m); // 9
      } else {
        receive.accept(p, m); // 11
        acknowledged(m, p);
      }
    }
  }

  private void acknowledged(String m, int p) {
    Set<Integer> waiting = dst.getOrDefault(m, new TreeSet<>());
    waiting.remove(p); // 14
    if (waiting.isEmpty()) {
      dst.remove(m); // 15
    }
  }

  @Override
  public void receive(int from, Object message) { // 12
    if (message instanceof Ack ack) { // 13
      acknowledged(ack.m(), from);
    } else if (message instanceof String m) {
      receive.accept(from, m); // 17
      channels.send(from, new Ack(m));
    }
  }

  /** To be called again and again. */
  public void retransmit() { // 18, 19
    new TreeSet<>(dst.keySet()).forEach(this::sendToAllOf); // 20, 21
  }
}
