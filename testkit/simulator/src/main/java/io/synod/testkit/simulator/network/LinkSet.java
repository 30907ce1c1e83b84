package io.synod.testkit.simulator.network;

import java.util.ArrayList;
import java.util.List;

/** Directed links that one fault cuts and restores together. */
public final class LinkSet {
  /** One direction between two nodes, by index. */
  public record Link(int from, int to) {}

  private final List<Link> links = new ArrayList<>();

  public LinkSet add(int from, int to) {
    if (from != to) {
      links.add(new Link(from, to));
    }
    return this;
  }

  public LinkSet addBoth(int a, int b) {
    return add(a, b).add(b, a);
  }

  public List<Link> links() {
    return links;
  }
}
