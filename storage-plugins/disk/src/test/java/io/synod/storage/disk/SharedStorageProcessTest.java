package io.synod.storage.disk;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import io.synod.testkit.contracts.PassiveAcceptorStoreContract;
import java.net.URI;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SharedStorageProcessTest extends PassiveAcceptorStoreContract {
  @TempDir
  Path directory;

  private final Queue<SharedStorageHarness> driven = new ConcurrentLinkedQueue<>();
  private String times;

  /** The lease changes its holder in each round of one test, so a claim must be fast. */
  @BeforeEach
  void choose(TestInfo test) {
    times = test.getDisplayName().startsWith("oneOfTwoConcurrentSteps")
        ? "?write=30ms&lease=300ms" : "?write=200ms&lease=1500ms";
  }

  @Override
  protected Plugins.Passive plugin() {
    return new SharedStoragePlugin();
  }

  @Override
  protected Settings settings() {
    return NoTimeout.SETTINGS;
  }

  /** The lease changes hands in each. */
  @Override
  protected int rounds() {
    return 20;
  }

  @Override
  protected URI address() {
    return URI.create("leased://" + directory + times);
  }

  @Override
  protected PassiveAcceptorStore open(
      String cluster, NodeId process, NodeId member, Incarnation incarnation)
      throws StorageException {
    SharedStorageHarness store =
        new SharedStorageHarness(() -> super.open(cluster, process, member, incarnation));
    driven.add(store);
    return store;
  }

  /** Before what they drive is closed, which they would open again. */
  @AfterEach
  void closeDriven() {
    driven.forEach(SharedStorageHarness::close);
  }
}
