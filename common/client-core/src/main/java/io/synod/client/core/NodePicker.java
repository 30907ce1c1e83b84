package io.synod.client.core;

import io.synod.api.model.Era;
import io.synod.api.transport.PeerAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The addresses that a client tries: those that the program gave, and those that nodes have told.
 * Each is tried once in a round, the one that was left longest ago first. Given addresses are never
 * forgotten, because a name may lead to another node later; those of former members come last.
 */
final class NodePicker implements NodeChoice {
  private final List<PeerAddress> given;
  private final RandomGenerator random;
  /** The present address comes first, and moves to the end when it is left. */
  private final List<PeerAddress> order;
  private final Set<PeerAddress> former = new HashSet<>();
  private final Set<PeerAddress> failed = new HashSet<>();
  private Era newestEra = Era.ZERO;
  private List<PeerAddress> newest = List.of();

  NodePicker(List<PeerAddress> given, RandomGenerator random) {
    this.given = given;
    this.random = random;
    this.order = new ArrayList<>(given.stream().distinct().toList());
    Collections.rotate(order, -random.nextInt(order.size()));
  }

  @Override
  public PeerAddress current() {
    return order.get(0);
  }

  @Override
  public boolean areAllIn(Set<PeerAddress> nodes) {
    return nodes.containsAll(newest.isEmpty() ? order : newest);
  }

  @Override
  public void works() {
    failed.clear();
  }

  @Override
  public boolean next() {
    failed.add(current());
    Collections.rotate(order, -1);
    boolean allFailed = failed.containsAll(order);
    if (allFailed) {
      failed.clear();
    }
    PeerAddress next = order.stream().filter(node -> !failed.contains(node))
        .min(Comparator.comparing(former::contains)).orElseThrow();
    order.remove(next);
    order.add(0, next);
    return allFailed;
  }

  /**
   * A node that is behind must not replace newer members. Its own are tried nevertheless: after a
   * restore, the eras of the cluster may begin lower.
   */
  @Override
  public void learn(Era era, List<PeerAddress> members) {
    if (era.compareTo(newestEra) >= 0) {
      newest.stream().filter(given::contains).forEach(former::add);
      members.forEach(former::remove);
      newestEra = era;
      newest = members;
    }
    Set<PeerAddress> wanted = new HashSet<>(given);
    wanted.addAll(newest);
    wanted.addAll(members);
    order.subList(1, order.size()).retainAll(wanted);
    failed.retainAll(wanted);
    // At random, so that the clients of a removed node do not all go to the same one.
    List<PeerAddress> added = new ArrayList<>();
    members.stream().distinct().filter(node -> !order.contains(node))
        .forEach(node -> added.add(random.nextInt(added.size() + 1), node));
    order.addAll(added);
  }
}
