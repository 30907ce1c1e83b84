package io.synod.benchmarks.jgroups;

import io.synod.tools.bench.peers.ComparedSystem;
import io.synod.tools.bench.peers.Setup;

/** Provides jgroups-raft over TCP, with its log in files. */
public final class JgroupsProvider implements ComparedSystem.Provider {
  @Override
  public String name() {
    return "jgroups";
  }

  @Override
  public ComparedSystem start(Setup setup) throws Exception {
    return JgroupsSystem.start(setup);
  }
}
