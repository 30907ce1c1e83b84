package io.synod.passive.sharedstorage;

import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.Promised;
import io.synod.api.storage.DurableRecord.Voted;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * A process that has the acceptor promise it a ballot, then vote in it until it is refused; that
 * stands still at times, starts again when it does not know what became of a step, and has
 * a clock of its own rate.
 */
final class Rival {
  private static final Optional<InstanceId> ALL = Optional.of(InstanceId.FIRST);

  private final NodeId self;
  private final PlainMemory memory;
  private final Random random;
  private final LockTimings times;
  private final double rate;
  private final AnsweredSteps answered;
  private long run;
  private SharedStorageAcceptor steps;
  private List<DurableRecord> taken = List.of();
  private long n;
  private long instance;
  private boolean promised;
  private BlockUpdate update;

  Rival(NodeId self, PlainMemory memory, Random random, Clocked clocked, AnsweredSteps answered) {
    this.self = self;
    this.memory = memory;
    this.random = random;
    this.times = clocked.times();
    this.rate = clocked.rate();
    this.answered = answered;
    live();
  }

  /** Its timings and the rate of its clock. */
  record Clocked(LockTimings times, double rate) {}

  private void live() {
    run++;
    steps = new SharedStorageAcceptor(self, run, times);
    promised = false;
  }

  private long clock() {
    return (long) (memory.now() * rate);
  }

  void begin() {
    if (!promised) {
      n += 1 + random.nextInt(3);
      instance = 0;
      update = new BlockUpdate(ballot(), List.of(new Promised(ballot())), ALL);
    } else if (random.nextInt(4) == 0) {
      update = new BlockUpdate(Ballot.BOTTOM, List.of(), Optional.empty());
    } else {
      instance = 1L + random.nextInt(4);
      Value value = Value.of(new byte[] {1, (byte) n});
      update = new BlockUpdate(ballot(),
          List.of(new Voted(ballot(), InstanceId.of(instance), List.of(value))), Optional.empty());
    }
    steps.begin(update);
    move();
  }

  private Ballot ballot() {
    return new Ballot(n, self, 0);
  }

  private void move() {
    long asked = clock();
    StorageOperation operation = steps.next(asked);
    if (operation instanceof StorageOperation.Done done) {
      done(done.merged());
    } else if (operation instanceof StorageOperation.Pause pause) {
      memory.after(1 + (long) (pause.nanos() / rate), this::goOn);
    } else if (operation instanceof StorageOperation.WriteLock lease) {
      memory.write(
          () -> memory.lease = lease.record(), () -> then(() -> steps.wroteLease(clock())));
    } else if (operation instanceof StorageOperation.WriteLockRequest lockRequest) {
      memory.write(() -> memory.lockRequest = lockRequest.record(), () ->
          then(() -> steps.lockRequestWritten(clock())));
    } else if (operation instanceof StorageOperation.Write write) {
      List<DurableRecord> all = new ArrayList<>(taken);
      all.addAll(write.records());
      taken = all;
      memory.write(() -> memory.area = List.copyOf(all), () -> then(this::wrote));
    } else {
      read(operation, asked);
    }
  }

  private void read(StorageOperation operation, long asked) {
    LockRecord[] record = new LockRecord[1];
    List<DurableRecord> area = new ArrayList<>();
    memory.read(
        () -> {
          record[0] = operation instanceof StorageOperation.ReadLock
              ? memory.lease : memory.lockRequest;
          area.addAll(memory.area);
        },
        () -> then(() -> {
          if (operation instanceof StorageOperation.ReadLock) {
            steps.foundLease(record[0], asked, clock());
          } else if (operation instanceof StorageOperation.ReadLockRequest) {
            steps.lockRequestRead(record[0]);
          } else if (operation instanceof StorageOperation.ReadLocked) {
            taken = area;
            steps.took(SharedBlock.of(area), clock());
          } else if (operation instanceof StorageOperation.ReadDurable) {
            steps.found(SharedBlock.of(area));
          } else if (operation instanceof StorageOperation.ReadUnlocked readUnlocked) {
            steps.looked(SharedBlock.of(area).view(readUnlocked.votesFrom()));
          }
        }));
  }

  /** It may pause before and after it knows the result. */
  private void then(Runnable known) {
    memory.after(idle(), () -> {
      known.run();
      goOn();
    });
  }

  private long idle() {
    if (random.nextInt(60) > 0) {
      return 0;
    }
    long term = (long) (times.term() / rate);
    return random.nextBoolean() ? random.nextLong(term) : term - random.nextLong(term / 4);
  }

  private void wrote() {
    if (!steps.wrote(clock())) {
      live();
      update = null;
    }
  }

  private void goOn() {
    memory.after(idle(), () -> {
      if (update == null) {
        begin();
      } else {
        move();
      }
    });
  }

  private void done(MergedBlocks merged) {
    boolean refused = update.ballot().before(merged.promised());
    if (!update.records().isEmpty() && !refused) {
      answered.add(update, merged);
      promised = true;
    } else if (ballot().before(merged.promised())) {
      n = Math.max(n, merged.promised().n());
      promised = false;
    }
    memory.after(random.nextLong(times.write()), this::begin);
  }
}
