package io.synod.figures;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lynch, "Simulating networks using shared-memory systems", extended as in "Another corollary":
 * process i writes all that it has broadcast to a variable x(i), which all processes read. A
 * broadcast is one write, so no process fails in the middle of it. Any number of them may stop.
 */
public final class SharedVariableBroadcast {
  private final int self;
  private final Map<Integer, List<Object>> x;
  private final Receiver process;
  private final List<Object> sent = new ArrayList<>();
  private final Map<Integer, Integer> processed = new TreeMap<>();

  /** All processes share {@code x}, which is empty at first. */
  public SharedVariableBroadcast(int self, Map<Integer, List<Object>> x, Receiver process) {
    this.self = self;
    this.x = x;
    this.process = process;
  }

  /** Appends the message to sent; x(i) := sent. */
  public void broadcast(Object message) {
    sent.add(message);
    x.put(self, List.copyOf(sent));
  }

  /** Reads x(j) and handles the new messages. A process does this again and again, for each j. */
  public void check(int j) {
    List<Object> received = x.getOrDefault(j, List.of());
    received.subList(processed.getOrDefault(j, 0), received.size())
        .forEach(message -> process.receive(j, message));
    processed.put(j, received.size());
  }
}
