package io.synod.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Plugins.PassiveClient;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import io.synod.codec.KryoCodec;
import io.synod.testkit.contracts.PassiveFixture;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shared storage under a lease that hangs, is damaged or has other settings. */
@Tag("slow")
class LeasedFaultsTest extends PassiveFixture {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final DurableRecord VOTE = voted(ballot(3, N1), 1, "a");
  private static final BlockUpdate HIGHER = new BlockUpdate(
      ballot(7, N1), List.of(voted(ballot(7, N1), 2, "b")), Optional.empty());

  @TempDir
  Path directory;

  private final FaultyDisk disk = new FaultyDisk();

  @Override
  protected Plugins.Passive plugin() {
    return new SharedStoragePlugin();
  }

  @Override
  protected Settings settings() {
    return NoTimeout.SETTINGS;
  }

  @Override
  protected URI address() {
    return URI.create("leased://" + directory + "?write=200ms&lease=1500ms");
  }

  /** Over the disk that hangs; the lease is not to be renewed in the midst of the test. */
  private PassiveAcceptorStore hanging() throws StorageException {
    SharedStorageAddress where =
        SharedStorageAddress.of(URI.create("leased://" + directory + "?write=200ms&lease=6s"));
    PassiveClient use = new PassiveClient("contract", N1, NodeId.of("d1"), new Incarnation(77));
    SharedStorageProcess.Terms terms =
        new SharedStorageProcess.Terms(where, where.times(5), Duration.ofMinutes(1));
    return SharedStorageProcess.open(terms,
        deadline -> SharedStorageFiles.open(disk, deadline, where, use, new KryoCodec()), use);
  }

  /** A busy machine may exceed the time for a write; then the test tries again. */
  private static <T> T sooner(Callable<T> attempt) {
    return Awaitility.await().atMost(Duration.ofMinutes(2)).ignoreExceptions()
        .until(attempt, done -> true);
  }

  private PassiveAcceptorStore withVote(Callable<PassiveAcceptorStore> opening) {
    return sooner(() -> {
      PassiveAcceptorStore store = opening.call();
      try {
        store.writeThenRead(new BlockUpdate(ballot(3, N1), List.of(VOTE), Optional.empty()));
        return store;
      } catch (StorageException e) {
        store.close();
        throw e;
      }
    });
  }

  @Test
  void aDelayedStepWritesNothingAfterItsTimeout() throws Exception {
    PassiveAcceptorStore one = withVote(this::hanging);
    byte[] header = Files.readAllBytes(directory.resolve("area-shared/header"));
    CountDownLatch gate = new CountDownLatch(1);
    disk.hang(gate);
    assertThatThrownBy(() -> one.writeThenRead(HIGHER)).isInstanceOf(StorageException.class)
        .hasMessageContaining("did not answer within 200ms").hasMessageContaining("write");
    gate.countDown();
    one.close();
    assertThat(Files.readAllBytes(directory.resolve("area-shared/header")))
        .as("the promise would have followed").isEqualTo(header);
    assertThatThrownBy(() -> one.writeThenRead(HIGHER)).hasMessageContaining("opened again");
    assertThat(sooner(() -> {
      try (PassiveAcceptorStore again = withVote(this::hanging)) {
        return again.writeThenRead(HIGHER).promised();
      }
    })).isEqualTo(ballot(7, N1));
  }

  @Test
  void aRestartOfTheProcessEndsTheEarlierRun() {
    PassiveAcceptorStore first = withVote(() -> open(N1));
    withVote(() -> open(N1));
    assertThatThrownBy(() -> first.writeThenRead(HIGHER)).isInstanceOf(StorageException.class)
        .hasMessageContaining("opened again by n1");
  }

  @Test
  void aTornLeaseRecordBlocksUntilItExpires() throws Exception {
    withVote(() -> open(N1)).close();
    byte[] torn = Files.readAllBytes(directory.resolve("lease"));
    torn[60] ^= 1;
    Files.write(directory.resolve("lease"), torn);
    MergedBlocks found = sooner(() -> {
      PassiveAcceptorStore store = open(N2);
      write(store, voted(ballot(9, N2), 2, "b"));
      return look(store);
    });
    assertThat(found.votes()).hasSize(2);
  }

  @Test
  void differentLeaseTimesAreRefused() {
    withVote(() -> open(N1)).close();
    assertThatThrownBy(() -> plugin().open(
        URI.create("leased://" + directory + "?write=100ms&lease=1500ms"),
        new PassiveClient("contract", N2, NodeId.of("d1"), new Incarnation(77)), new KryoCodec(),
        settings()).writeThenRead(HIGHER))
        .isInstanceOf(StorageException.class).hasMessageContaining("write=200ms&lease=1500ms")
        .hasMessageContaining("write=100ms&lease=1500ms");
  }

  @Test
  void aLaterFormatIsRefused() throws Exception {
    withVote(() -> open(N1)).close();
    Path identity = directory.resolve("identity");
    String text = Files.readString(identity);
    Files.writeString(identity, text.replace("synod-leased 1", "synod-leased 2"));
    assertThatThrownBy(() -> open(N2)).hasMessageContaining("version 2")
        .hasMessageContaining(identity.toString());
  }

  @Test
  void disksWithAndWithoutALeaseAreNotMixed() throws Exception {
    withVote(() -> open(N1)).close();
    PassiveClient use = new PassiveClient("contract", N1, NodeId.of("d1"), new Incarnation(77));
    assertThatThrownBy(() -> new DiskPlugin().open(
        URI.create("disk://" + directory), use, new KryoCodec(), settings()))
        .isInstanceOf(StorageException.class).hasMessageContaining("synod-leased");
    Path other = Files.createDirectory(directory.resolve("other"));
    new DiskPlugin().open(URI.create("disk://" + other), use, new KryoCodec(), settings()).close();
    assertThatThrownBy(() -> plugin().open(
        URI.create("leased://" + other), use, new KryoCodec(), settings()))
        .isInstanceOf(StorageException.class).hasMessageContaining("synod-disk");
  }

  @Test
  void invalidAddressesAreRefused() {
    assertThat(plugin().validationError(URI.create("leased:///mnt/a"))).isEmpty();
    assertThat(plugin().validationError(URI.create("leased:///mnt/a?write=1s&lease=10s")))
        .isEmpty();
    for (String wrong : new String[] {
        "leased:relative", "leased:///", "leased://host/d1", "leased://host:7400/d1",
        "leased:///mnt/a?x=1", "leased:///mnt/a?write=1", "leased:///mnt/a?write=1ms",
        "leased:///mnt/a?lease=700s"}) {
      assertThat(plugin().validationError(URI.create(wrong))).as(wrong).isPresent();
    }
    assertThat(
        plugin().validationError(URI.create("leased:///mnt/a?write=500ms&lease=2s")).orElseThrow())
        .contains("lease=2000ms").contains("write=500ms").contains("longer than");
  }
}
