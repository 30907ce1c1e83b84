package io.synod.host.replica;

import io.synod.api.model.NodeId;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What a host believes about the hosts, itself included. It is only a hint: no vote, read or lease
 * depends on it. Immutable.
 */
public record Liveness(Map<NodeId, Presence> hosts) {
  public static final Liveness UNKNOWN = new Liveness(new TreeMap<>());

  /** Of one host. */
  public sealed interface Presence {}

  /** It has not been heard, but has not had the time to be. */
  public record Expected() implements Presence {}

  /** It is silent, refuses connections, or is not known. */
  public record Down() implements Presence {}

  /**
   * It is heard.
   *
   * @param run changes with each of its starts
   * @param mutual whether it hears this host, too
   * @param steady whether it has not failed lately
   */
  public record Up(int run, boolean mutual, boolean steady) implements Presence {}

  private static final Presence DOWN = new Down();

  public Presence of(NodeId host) {
    return hosts.getOrDefault(host, DOWN);
  }

  public boolean isDown(NodeId host) {
    return of(host) instanceof Down;
  }

  /** Whether that host gets messages and answers them, or may be about to. */
  public boolean answers(NodeId host) {
    return of(host) instanceof Up up ? up.mutual() : !isDown(host);
  }

  public boolean isSteady(NodeId host) {
    return of(host) instanceof Up up && up.steady();
  }

  /** Those that are heard. */
  public Set<NodeId> live() {
    return hosts.keySet().stream().filter(host -> of(host) instanceof Up)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
