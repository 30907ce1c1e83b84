package io.synod.host.replica;

import io.synod.api.model.NodeId;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Layout;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a host believes about the hosts, itself included. It is only a hint: no vote, read or lease
 * depends on it. Immutable.
 *
 * @param conditions those of the hosts that are up, unless they are good
 */
public record Liveness(Map<NodeId, Presence> hosts, Map<NodeId, Condition> conditions) {
  public static final Liveness UNKNOWN = new Liveness(new TreeMap<>(), new TreeMap<>());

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
   * @param steady whether it has not failed or been sick lately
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

  /** Whether that host and this one have heard each other. */
  public boolean isConnected(NodeId host) {
    return of(host) instanceof Up up && up.mutual();
  }

  public Condition conditionOf(NodeId host) {
    return conditions.getOrDefault(host, Condition.GOOD);
  }

  /** Whether its host is up, and says nothing against it. */
  public boolean isFit(Copy copy) {
    return of(copy.host()) instanceof Up && conditionOf(copy.host()).isFit(copy);
  }

  /** Whether that copy may get the leadership. It must hear the members that this host hears. */
  public boolean mayLead(Copy copy, Layout group) {
    return isFit(copy) && of(copy.host()) instanceof Up up && up.steady()
        && conditionOf(copy.host()).unheard().stream()
            .noneMatch(other -> !isDown(other) && group.hosts().contains(other));
  }

  /** The hosts that are up, and say so about themselves. */
  public Set<NodeId> saying(Predicate<Condition> trouble) {
    return conditions.keySet().stream().filter(host -> trouble.test(conditionOf(host)))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Those that are heard. */
  public Set<NodeId> live() {
    return hosts.keySet().stream().filter(host -> of(host) instanceof Up)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
