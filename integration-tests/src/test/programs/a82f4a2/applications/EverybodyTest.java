package com.example.names;

import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.testkit.contract.QuorumContract;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** A quorum plugin of release a82f4a2. */
class EverybodyTest extends QuorumContract {
  private record Everybody(List<NodeId> acceptors) implements QuorumSystem {
    @Override public boolean isReadQuorum(Set<NodeId> ids) { return ids.containsAll(acceptors); }
    @Override public boolean isWriteQuorum(Set<NodeId> ids) { return ids.containsAll(acceptors); }
    @Override public QuorumSystem without(Set<NodeId> recovered) { return this; }
    @Override public long reachedByWriteQuorum(long[] reached) {
      if (reached.length != acceptors.size()) {
        throw new IllegalArgumentException("expected " + acceptors.size() + " watermarks");
      }
      return Arrays.stream(reached).min().orElseThrow();
    }
  }

  @Override
  protected Plugins.Quorum plugin() {
    return new Plugins.Quorum() {
      @Override public String name() { return "everybody"; }
      @Override public String meaning() { return "all acceptors read and write"; }
      @Override public QuorumSystem create(List<NodeId> acceptors, Settings settings) {
        if (acceptors.isEmpty()) {
          throw new IllegalArgumentException("no acceptors");
        }
        return new Everybody(acceptors.stream().sorted().toList());
      }
    };
  }
}
