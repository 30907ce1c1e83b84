package io.synod.host.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** Uses a shared journal at random, and compares each replay with that of a private journal. */
final class RandomHost {
  private static final int OWNERS = 5;

  private final Random random;
  private final Set<Step.Purpose> unforced;
  private final Disks disks = new Disks();
  private final List<Private> all = new ArrayList<>();
  private final List<Private> running = new ArrayList<>();
  private SharedJournal shared;
  /** What is left of a collection, in single calls. */
  private final List<Call> calls = new ArrayList<>();

  private interface Call {
    void run() throws StorageException;
  }

  /** What an owner has done, by the position that the main journal had afterwards. */
  private static final class Private {
    final long number;
    final TreeMap<Long, String> records = new TreeMap<>();
    final TreeMap<Long, Long> drops = new TreeMap<>();
    long removedAt = Long.MAX_VALUE;
    Journal view;

    Private(long number) {
      this.number = number;
    }

    long from() {
      return drops.isEmpty() ? 0 : drops.lastEntry().getValue();
    }

    List<String> expected() {
      return records.tailMap(from()).entrySet().stream()
          .map(record -> record.getKey() + ":" + record.getValue()).toList();
    }

    void keepUpTo(long position) {
      records.tailMap(position, false).clear();
      drops.tailMap(position, false).clear();
      removedAt = removedAt > position ? Long.MAX_VALUE : removedAt;
    }
  }

  /** Leaves out the forces with these purposes. */
  RandomHost(long seed, Set<Step.Purpose> unforced) {
    this.random = new Random(seed);
    this.unforced = unforced;
  }

  void run(int actions) throws StorageException {
    shared = disks.recover();
    for (int i = 0; i < actions; i++) {
      try {
        act();
      } catch (FakeJournal.PowerLoss e) {
        crash();
      }
    }
    crash();
  }

  private void act() throws StorageException {
    if (running.size() < OWNERS) {
      Private added = new Private(all.isEmpty() ? 0 : random.nextLong(1, 1L << 53));
      all.add(added);
      open(added, false);
    }
    // Some owners are much busier than others.
    Private owner = running.get(random.nextInt(1 + random.nextInt(running.size())));
    int dice = random.nextInt(200);
    if (dice < 60) {
      append(owner, dice < 15);
    } else if (dice < 75) {
      drop(owner);
    } else if (dice < 185) {
      collectFurther();
    } else if (dice < 190) {
      shared.sync(Disks.NOBODY);
    } else if (dice < 193) {
      reopen(owner);
    } else if (dice < 194) {
      shared.remove(owner.number);
      owner.removedAt = disks.main().last();
      running.remove(owner);
    } else if (dice < 197) {
      (random.nextBoolean() ? disks.main() : disks.cold()).appendsLeft = random.nextInt(10);
    } else {
      crash();
    }
  }

  private void append(Private owner, boolean checkpoint) throws StorageException {
    String text = (checkpoint ? "C" : "d") + "x".repeat(random.nextInt(60)) + random.nextInt();
    owner.records.put(checkpoint ? owner.view.appendCheckpoint(Disks.bytes(text))
        : owner.view.append(Disks.bytes(text)), text);
  }

  private void drop(Private owner) throws StorageException {
    List<Long> checkpoints = owner.records.tailMap(owner.from()).keySet().stream()
        .filter(position -> owner.records.get(position).startsWith("C")).toList();
    if (!checkpoints.isEmpty()) {
      long position = checkpoints.get(random.nextInt(checkpoints.size()));
      owner.view.dropBefore(position);
      owner.drops.put(disks.main().last(), position);
    }
  }

  private void collectFurther() throws StorageException {
    if (calls.isEmpty()) {
      plan(shared.collect());
    } else {
      calls.remove(0).run();
    }
  }

  private void plan(Optional<Step> next) {
    next.ifPresent(step -> {
      calls.add(step::work);
      if (!unforced.contains(step.purpose())) {
        calls.add(() -> step.force(Disks.NOBODY));
      }
      calls.add(() -> plan(step.next()));
    });
  }

  private void reopen(Private owner) throws StorageException {
    long kept = shared.keptBytes(owner.number);
    owner.view.close();
    running.remove(owner);
    if (shared.needsReload(owner.number)) {
      Disks.complete(shared.reload(owner.number));
    }
    open(owner, false);
    assertThat(shared.keptBytes(owner.number)).isEqualTo(kept);
  }

  private void open(Private owner, boolean isStarting) throws StorageException {
    owner.view = shared.view(owner.number);
    List<String> replayed = new ArrayList<>();
    owner.view.replay((position, bytes) -> {
      replayed.add(position + ":" + StandardCharsets.UTF_8.decode(bytes));
      if (isStarting) { // moves records that are not read yet
        shared.roomLeft(random.nextBoolean() ? 0 : Long.MAX_VALUE);
        collectFurther();
      }
    });
    assertThat(replayed).as("owner %d", owner.number).isEqualTo(owner.expected());
    running.add(owner);
  }

  private void crash() throws StorageException {
    disks.main().crash(random);
    disks.cold().crash(random);
    calls.clear();
    running.clear();
    shared = disks.recover();
    all.forEach(owner -> owner.keepUpTo(disks.main().last()));
    for (Private owner : all) {
      if (owner.removedAt == Long.MAX_VALUE) {
        open(owner, true);
      } else {
        assertThatThrownBy(() -> shared.view(owner.number)).hasMessageContaining("was removed");
      }
    }
  }
}
