package io.synod.tools.load;

import io.synod.tools.cluster.Wiring;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Where the callers and the nodes of a measurement are.
 *
 * @param remote whether commands come from a client over TCP, and not from the leader's process
 * @param delayMillis the round trip that is added between two members
 * @param thinkMillis the mean pause of a caller before its next command
 */
public record Deployment(boolean remote, boolean tls, int delayMillis, int thinkMillis) {
  /** Reads what {@link #text} has written. */
  public static Deployment of(String text) {
    String[] parts = text.split(",", -1);
    return new Deployment(Boolean.parseBoolean(parts[0]), Boolean.parseBoolean(parts[1]),
        Integer.parseInt(parts[2]), Integer.parseInt(parts[3]));
  }

  /** As an argument for another process. */
  public String text() {
    return remote + "," + tls + "," + delayMillis + "," + thinkMillis;
  }

  /** Finds ports, and creates certificates in the directory. */
  public Wiring wire(int nodes, Path directory) throws IOException {
    return Wiring.of(nodes, directory, tls, Duration.ofMillis(delayMillis));
  }

  public Duration think() {
    return Duration.ofMillis(thinkMillis);
  }
}
