package io.synod.figures;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lampson's "simplest consensus algorithms". Processes 1 to {@code voters} each vote once, and the
 * value with a majority wins. If there is only one voter, it acts as a fixed leader. The processes
 * may never decide if a voter crashes or no value gets a majority.
 */
final class SimpleConsensus implements Receiver {
  private record Allow(Object v) {}

  private record Vote(Object v) {}

  private final Channels channels;
  private final int voters;
  private final Map<Integer, Object> votes = new TreeMap<>();
  private boolean voted;

  SimpleConsensus(Channels channels, int voters) {
    this.channels = channels;
    this.voters = voters;
  }

  void allow(Object v) {
    channels.sendToAll(new Allow(v));
  }

  /** Null while this process knows no outcome. */
  Object outcome() {
    return votes.values().stream()
        .filter(v -> 2 * Collections.frequency(votes.values(), v) > voters).findAny().orElse(null);
  }

  @Override
  public void receive(int from, Object message) {
    if (message instanceof Allow m && channels.self() <= voters && !voted) {
      voted = true;
      channels.sendToAll(new Vote(m.v()));
    } else if (message instanceof Vote m) {
      votes.put(from, m.v());
    }
  }
}
