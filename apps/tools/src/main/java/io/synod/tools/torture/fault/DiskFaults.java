package io.synod.tools.torture.fault;

import io.synod.tools.torture.cluster.NodeDisk;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.fault.Fault.Loses;
import io.synod.tools.torture.fault.Fault.Need;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Disks lose power, are full, or no longer have what was written. */
final class DiskFaults {
  private static final int CORRUPTED_BYTES = 64;
  private static final long ALMOST_FULL = 8L << 20;
  private static final int MAX_SEGMENTS = 64;

  private DiskFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault("power-failure", Need.OWN_DISKS, Loses.ONE_NODE,
            scene -> powerFailure(scene, List.of(scene.victim()))),
        new Fault("power-failure-all", Need.OWN_DISKS, Loses.ALL_NODES,
            scene -> powerFailure(scene, scene.all())),
        new Fault("disk-full", Need.OWN_DISKS, Loses.ONE_NODE, DiskFaults::full),
        new Fault("data-truncated", Need.FILES, Loses.ONE_NODE, DiskFaults::truncated),
        new Fault("data-corrupted", Need.FILES, Loses.ONE_NODE, DiskFaults::corrupted),
        new Fault("data-emptied", Need.FILES, Loses.ONE_NODE, DiskFaults::emptied),
        new Fault("data-outdated", Need.FILES, Loses.ONE_NODE, DiskFaults::outdated));
  }

  private static void powerFailure(Scene scene, List<Integer> victims)
      throws IOException, InterruptedException {
    scene.hold(); // so that the clients have fresh writes to lose
    scene.say("power failure of "
        + (victims.size() == 1 ? TortureCluster.id(victims.get(0)) : "all nodes"));
    victims.forEach(victim -> scene.cluster.disk(victim).failPower());
    scene.cluster.kill(victims);
    victims.forEach(victim -> scene.cluster.disk(victim).restorePower());
    scene.start(victims);
  }

  /**
   * Almost full, then without any free byte until a new segment is needed. Then the node stops, and
   * must start again.
   */
  private static void full(Scene scene) throws IOException, InterruptedException {
    int victim = scene.victim();
    NodeDisk disk = scene.cluster.disk(victim);
    scene.say("the disk of " + TortureCluster.id(victim) + " is full");
    try {
      disk.fill(ALMOST_FULL);
      scene.hold();
      for (int i = 0; i < MAX_SEGMENTS && scene.cluster.isAlive(victim); i++) {
        disk.fill(0); // each time, because the node first uses and deletes its old segments
        scene.write(TortureCluster.SEGMENT_BYTES);
      }
    } finally {
      disk.free();
    }
    if (!scene.cluster.isAlive(victim)) {
      scene.say(TortureCluster.id(victim) + " has stopped: " + scene.cluster.lastWords(victim));
      scene.start(List.of(victim));
    }
  }

  private static void truncated(Scene scene) throws IOException, InterruptedException {
    damage(scene, (file, content) -> {
      long length = (long) (content.length() * scene.random.nextDouble());
      content.setLength(length);
      return "truncated to " + length + " bytes";
    });
  }

  private static void corrupted(Scene scene) throws IOException, InterruptedException {
    damage(scene, (file, content) -> {
      long at = (long) (content.length() * scene.random.nextDouble());
      byte[] bytes = new byte[CORRUPTED_BYTES];
      scene.random.nextBytes(bytes);
      content.seek(at);
      content.write(bytes);
      return "has " + CORRUPTED_BYTES + " wrong bytes at " + at;
    });
  }

  private interface Damage {
    String apply(Path file, RandomAccessFile content) throws IOException;
  }

  private static void damage(Scene scene, Damage damage)
      throws IOException, InterruptedException {
    int victim = scene.victim();
    if (!scene.killToDamage(victim)) {
      return;
    }
    Path data = scene.cluster.disk(victim).data();
    List<Path> files;
    try (Stream<Path> all = Files.walk(data)) {
      files = all.filter(Files::isRegularFile).filter(file -> file.toFile().length() > 0)
          .sorted().toList();
    }
    Path file = files.get(scene.random.nextInt(files.size()));
    try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
      scene.say(TortureCluster.id(victim) + ": " + data.relativize(file) + " "
          + damage.apply(file, content));
    }
    startOrRepair(scene, victim);
  }

  private static void emptied(Scene scene) throws IOException, InterruptedException {
    int victim = scene.victim();
    if (!scene.killToDamage(victim)) {
      return;
    }
    scene.say("the data directory of " + TortureCluster.id(victim) + " is empty");
    scene.cluster.empty(victim, false);
    startOrRepair(scene, victim);
  }

  private static void outdated(Scene scene) throws IOException, InterruptedException {
    int victim = scene.victim();
    scene.cluster.kill(List.of(victim));
    scene.cluster.disk(victim).backUp();
    scene.start(List.of(victim));
    scene.hold();
    if (!scene.killToDamage(victim)) {
      return;
    }
    scene.say(TortureCluster.id(victim) + " has a rolled-back data directory");
    scene.cluster.disk(victim).restoreBackup();
    startOrRepair(scene, victim);
  }

  /** A node may refuse damaged files. Then it is repaired as docs/repair.md says. */
  private static void startOrRepair(Scene scene, int victim)
      throws IOException, InterruptedException {
    scene.start(List.of(victim));
    scene.hold();
    if (!scene.cluster.isAlive(victim)) {
      scene.say(TortureCluster.id(victim) + " refuses: " + scene.cluster.lastWords(victim));
      new Repair(scene).replaceStore(victim);
    }
  }
}
