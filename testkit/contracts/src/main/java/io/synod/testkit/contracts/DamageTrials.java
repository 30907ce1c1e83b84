package io.synod.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.api.model.Incarnation;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Damages the files of a store again and again. It must refuse them, or have lost nothing. */
final class DamageTrials {
  /** Reads from an open store what must not be lost, as lines. */
  interface Content {
    List<String> of(Storage storage) throws IOException;
  }

  private static final StoreIdentity NEW_STORE =
      new StoreIdentity(StorageFixture.CLUSTER, StorageFixture.NODE, new Incarnation(99));
  /** Less than any record of the tests. */
  private static final int REMNANT_BYTES = 500;

  private final StorageFixture fixture;
  private final Content content;

  /** Skips the test if the storage keeps nothing, or is exempt. */
  DamageTrials(StorageFixture fixture, Content content) {
    assumeTrue(fixture.tested().durable(), "does not apply: the storage is not durable");
    assumeTrue(fixture.guardsItsFiles(), "does not apply: the test says that it guards no files");
    this.fixture = fixture;
    this.content = content;
  }

  /** Bytes that no storage can compress, and that can be found in its files. */
  static byte[] random(int length, long seed) {
    byte[] bytes = new byte[length];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  /** The files of the open store. Skips the test if they are too small to hold these bytes. */
  StoreImage killed(List<byte[]> stored) throws IOException {
    assumeTrue(fixture.store().getFileSystem().supportedFileAttributeViews().contains("posix"),
        "does not apply: this system lets nobody read the files of an open store");
    StoreImage image = StoreImage.of(fixture.store());
    assumeTrue(image.bytes() >= stored.stream().mapToLong(bytes -> bytes.length).sum(),
        "does not apply: the storage keeps its data outside its directory");
    return image;
  }

  /**
   * Closes the store, and tries the faults in its files as a kill would have left them, and as they
   * are then. A database has its last records in other files in these two cases.
   */
  void run(Storage storage, List<byte[]> stored, Damage.Kind kind) throws IOException {
    StoreImage killed = killed(stored);
    storage.close();
    StoreImage closed = StoreImage.of(fixture.store());
    List<String> intact = read();
    List<byte[]> targets = List.of(stored.get(0), stored.get(stored.size() - 1));
    for (StoreImage image : closed.hasFilesOf(killed) ? List.of(closed) : List.of(closed, killed)) {
      for (Damage damage : kind.in(image, targets).toList()) {
        tryOut(damage, image == closed ? "a closed store" : "a killed store", intact);
      }
    }
  }

  private void tryOut(Damage damage, String state, List<String> intact) throws IOException {
    StoreImage damaged = damage.image().get();
    damaged.writeTo(fixture.store());
    // Twice, because a service manager starts a node again that has refused its store.
    for (String start : List.of("first", "second")) {
      String when = "the " + start + " start after " + damage + " in " + state;
      try {
        List<String> found = read();
        // With next to nothing left, it is a lost disk, which the node knows by the incarnation.
        if (damaged.bytes() > REMNANT_BYTES || !found.get(0).equals(NEW_STORE.toString())) {
          assertThat(found).as("%s must throw a StorageException, or lose nothing", when)
              .isEqualTo(intact);
        }
        return;
      } catch (IOException refusal) {
        assertThat(refusal.getMessage()).as("the refusal at %s must name the place", when)
            .containsAnyOf(fixture.store().getFileName().toString(), name(damage.file()));
      } catch (RuntimeException e) {
        throw new AssertionError(when + " must throw a StorageException, not " + e, e);
      }
    }
  }

  private static String name(Path file) {
    return file.getFileName().toString();
  }

  private List<String> read() throws IOException {
    try (Storage storage = fixture.open(
        fixture.store(), NEW_STORE.cluster(), NEW_STORE.node(), NEW_STORE.incarnation())) {
      List<String> lines = new ArrayList<>(List.of(storage.identity().toString()));
      lines.addAll(content.of(storage));
      return lines;
    }
  }
}
