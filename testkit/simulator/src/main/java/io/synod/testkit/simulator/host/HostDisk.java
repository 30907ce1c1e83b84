package io.synod.testkit.simulator.host;

import io.synod.api.model.NodeId;
import io.synod.host.directory.Copy;
import io.synod.testkit.simulator.disk.SimulatedDisk;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a host has on its disk: two journals, and the snapshots of each replica. */
final class HostDisk {
  private final HostWorld world;
  private final String name;
  private final SimulatedDisk main;
  private final SimulatedDisk cold;
  private final SortedMap<Long, Stored> replicas = new TreeMap<>();
  private final Set<Long> damaged = new TreeSet<>();
  private PrivateJournal own = new PrivateJournal();

  /** The part of one replica. A real host has only {@code snapshots}; the rest is for oracles. */
  record Stored(SimulatedGroup group, NodeId id, SimulatedDisk snapshots, PrivateJournal journal) {}

  /** A copy of all files at one moment. */
  record Image(SimulatedDisk.Copy main, SimulatedDisk.Copy cold, SortedMap<Long, Stored> replicas,
      PrivateJournal own) {}

  HostDisk(HostWorld world, String name) {
    this.world = world;
    this.name = name;
    this.main = newDisk("main");
    this.cold = newDisk("cold");
  }

  private SimulatedDisk newDisk(String part) {
    return new SimulatedDisk(world.simulator, name + " " + part, true, world.disks);
  }

  SimulatedDisk main() {
    return main;
  }

  SimulatedDisk cold() {
    return cold;
  }

  /** The number of the directory, which is created if there is none. */
  long store() {
    main.open();
    return main.incarnation().number();
  }

  PrivateJournal own() {
    return own;
  }

  /** By their numbers. */
  SortedMap<Long, Stored> replicas() {
    return replicas;
  }

  /** The numbers of those whose start fails. */
  Set<Long> damaged() {
    return damaged;
  }

  Stored of(SimulatedGroup group, Copy copy) {
    return replicas.computeIfAbsent(copy.number(),
        number -> new Stored(group, copy.id(), newDisk("" + number), new PrivateJournal()));
  }

  void crash() {
    main.crash();
    cold.crash();
    replicas.values().forEach(stored -> stored.snapshots().crash());
  }

  void heal() {
    main.stall(0);
    main.heal();
    cold.heal();
  }

  void wipe() {
    replicas.values().forEach(stored -> stored.group().copies().emptied(stored.id()));
    main.wipe();
    cold.wipe();
    replicas.clear();
    own = new PrivateJournal();
  }

  Image copy() {
    SortedMap<Long, Stored> copied = new TreeMap<>();
    replicas.forEach((number, stored) -> {
      SimulatedDisk snapshots = newDisk("copy of " + number);
      snapshots.restore(stored.snapshots().copy());
      copied.put(
          number, new Stored(stored.group(), stored.id(), snapshots, stored.journal().copy()));
    });
    return new Image(main.copy(), cold.copy(), copied, own.copy());
  }

  /** Once for each image, while the host is down. */
  void restore(Image image) {
    replicas.keySet().removeAll(image.replicas().keySet());
    wipe();
    main.restore(image.main());
    cold.restore(image.cold());
    replicas.putAll(image.replicas());
    own = image.own();
    replicas.values().forEach(stored -> stored.group().copies().putBack(stored.id()));
  }
}
