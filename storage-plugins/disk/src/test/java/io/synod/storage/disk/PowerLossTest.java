package io.synod.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.ProcessBlock;
import io.synod.api.plugin.Plugins.PassiveClient;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.codec.KryoCodec;
import io.synod.files.Disk;
import io.synod.testkit.simulator.disk.InterruptedDisk;
import io.synod.testkit.simulator.disk.SimulatedFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Repeated losses of power at any moment of a step. */
class PowerLossTest {
  private static final NodeId ONE = NodeId.of("n1");
  private static final NodeId TWO = NodeId.of("n2");
  private static final Optional<InstanceId> ALL = Optional.of(InstanceId.FIRST);
  private static final int QUICK_SEEDS = 10;
  private static final int SEEDS = 60;
  private static final int RUNS = 6;

  /** The written records of a process, and those under way at the loss of power. */
  private static final class Run {
    final List<DurableRecord> answered = new ArrayList<>();
    List<DurableRecord> underWay = List.of();
    long ballot = 1;
    long instance = 1;
  }

  @Test
  void acknowledgedRecordsSurviveALossOfPower() throws Exception {
    liveAndLosePower(0, QUICK_SEEDS);
  }

  @Tag("slow")
  @Test
  void acknowledgedRecordsSurviveWithOtherSeeds() throws Exception {
    liveAndLosePower(QUICK_SEEDS, SEEDS);
  }

  private static void liveAndLosePower(int firstSeed, int end) throws Exception {
    for (int seed = firstSeed; seed < end; seed++) {
      Random random = new Random(seed);
      SimulatedFiles files = new SimulatedFiles();
      Run run = new Run();
      for (int i = 0; i < RUNS; i++) {
        live(files, run, random);
        files.losePower(random);
        othersSee(files, run, "seed " + seed + ", run " + i);
        ownerFinds(files, run, "seed " + seed + ", run " + i);
      }
    }
  }

  private static void live(SimulatedFiles files, Run run, Random random) {
    Disk failing = InterruptedDisk.after(random.nextInt(50), files);
    try (DiskStore store = open(failing, files, ONE)) {
      while (true) {
        run.underWay = records(run, random);
        store.writeThenRead(new BlockUpdate(Ballot.BOTTOM, run.underWay, Optional.empty()));
        run.answered.addAll(run.underWay);
        run.underWay = List.of();
      }
    } catch (StorageException e) {
      assertThat(e).hasMessageContaining("the power is gone");
    }
  }

  private static List<DurableRecord> records(Run run, Random random) {
    List<DurableRecord> records = new ArrayList<>();
    if (random.nextInt(3) == 0) {
      run.ballot++;
    }
    Ballot ballot = new Ballot(run.ballot, ONE, 0);
    if (random.nextInt(8) == 0) {
      InstanceId next = InstanceId.of(run.instance);
      return List.of(new DurableRecord.Checkpoint(0, false, Map.of(), ballot, Optional.empty(),
          next, next, Era.ZERO, new KnownConfigurations(Era.ZERO, Era.ZERO, Map.of()),
          Ballot.BOTTOM, InstanceId.of(run.instance - 1), List.of()));
    }
    for (int count = 1 + random.nextInt(3); count > 0; count--) {
      records.add(random.nextInt(4) == 0 ? new DurableRecord.Promised(ballot)
          : new DurableRecord.Voted(ballot, InstanceId.of(run.instance++), values(random)));
    }
    return records;
  }

  private static List<Value> values(Random random) {
    byte[] bytes = new byte[1 + random.nextInt(2000)];
    random.nextBytes(bytes);
    bytes[0] = (byte) Value.Kind.BATCH.ordinal();
    return List.of(Value.of(bytes));
  }

  /** Before the owner is back. */
  private static void othersSee(SimulatedFiles files, Run run, String where) throws Exception {
    MergedBlocks said = seenByOther(files, Optional.empty());
    MergedBlocks expected = amount(run.answered, 0);
    assertThat(said.promised()).as(where).isGreaterThanOrEqualTo(expected.promised());
    assertThat(said.firstVote()).as(where).isGreaterThanOrEqualTo(expected.firstVote());
    assertThat(seenByOther(files, ALL)).as(where).isIn(possible(run));
  }

  private static void ownerFinds(SimulatedFiles files, Run run, String where) throws Exception {
    List<DurableRecord> own;
    try (DiskStore store = open(files, files, ONE)) {
      own = store.own();
    }
    MergedBlocks found = amount(own, 0);
    assertThat(found).as(where).isIn(possible(run));
    MergedBlocks said = seenByOther(files, Optional.empty());
    assertThat(said.promised()).as(where + ": the header covers the log")
        .isEqualTo(found.promised());
    run.answered.clear();
    run.answered.addAll(own);
    run.underWay = List.of();
  }

  private static List<MergedBlocks> possible(Run run) {
    List<DurableRecord> all = new ArrayList<>(run.answered);
    all.addAll(run.underWay);
    List<MergedBlocks> possible = new ArrayList<>();
    for (int without = run.underWay.size(); without >= 0; without--) {
      possible.add(amount(all, without));
    }
    return possible;
  }

  private static MergedBlocks amount(List<DurableRecord> records, int without) {
    ProcessBlock block = new ProcessBlock();
    records.subList(0, records.size() - without).forEach(block::apply);
    return block.view(ALL);
  }

  private static DiskStore open(Disk disk, SimulatedFiles files, NodeId process)
      throws StorageException {
    PassiveClient use =
        new PassiveClient("lossy", process, NodeId.of("d1"), new Incarnation(77));
    return DiskStore.open(DirectoryBlocks.open(disk, files.root(), use), use, new KryoCodec());
  }

  private static MergedBlocks seenByOther(SimulatedFiles files, Optional<InstanceId> votesFrom)
      throws StorageException {
    try (DiskStore other = open(files, files, TWO)) {
      return other.writeThenRead(new BlockUpdate(Ballot.BOTTOM, List.of(), votesFrom));
    }
  }
}
