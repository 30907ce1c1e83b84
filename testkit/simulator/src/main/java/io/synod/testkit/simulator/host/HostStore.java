package io.synod.testkit.simulator.host;

import io.synod.testkit.simulator.disk.SimulatedDisk;
import io.synod.testkit.simulator.fault.Store;
import io.synod.testkit.simulator.world.SeededRandom;

/** The directory of a host. A host crashes when it is damaged, so that the damage shows at once. */
record HostStore(HostWorld world, SimulatedHost host, SeededRandom random) implements Store {
  @Override
  public SimulatedDisk disk() {
    return host.disk().main();
  }

  @Override
  public boolean flipBit() {
    host.crash();
    boolean flipped = random.nextBoolean() && host.disk().cold().flipBit() || disk().flipBit();
    if (flipped) {
      host.spoil(SimulatedHost.Content.SPOILED);
    }
    return flipped;
  }

  /** The cold journal is lost; if there is none yet, a sector of the main one. */
  @Override
  public boolean loseSector() {
    host.crash();
    if (host.disk().cold().durable() > 0) {
      host.disk().cold().wipe();
    } else if (!disk().loseSector()) {
      return false;
    }
    host.spoil(SimulatedHost.Content.SPOILED);
    return true;
  }

  @Override
  public void wipe() {
    host.empty();
  }

  /** Half of the copies lack a start of the host, which the master records. */
  @Override
  public OldCopy copy() {
    HostDisk.Image image = host.disk().copy();
    long store = host.disk().store();
    int starts = world.master.startsOf(store);
    boolean joined = host.replicas().stream().anyMatch(one -> one.plan().group().usesMaster());
    boolean sound = !host.isSpoiled();
    if (random.nextBoolean()) {
      host.crash();
    }
    return new OldCopy(() -> sound && host.disk().store() == store, () -> {
      world.log(() -> host.id() + " gets a rolled-back directory");
      host.spoil(joined && world.master.startsOf(store) > starts
          ? SimulatedHost.Content.OUTDATED : SimulatedHost.Content.SPOILED);
      host.disk().restore(image);
    });
  }
}
