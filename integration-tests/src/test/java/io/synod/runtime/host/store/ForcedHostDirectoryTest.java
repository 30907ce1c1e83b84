package io.synod.runtime.host.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.storage.StoreIdentity;
import io.synod.testkit.simulator.disk.SimulatedFiles;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The directory of a host after a loss of all that was not forced. */
class ForcedHostDirectoryTest {
  private static final StoreIdentity OWNER =
      new StoreIdentity("c", NodeId.of("h1"), new Incarnation(1));

  private final SimulatedFiles disk = new SimulatedFiles();
  private final HostDirectory host = new HostDirectory(disk.root().resolve("host"));

  @BeforeEach
  void claim() throws IOException {
    Files.createDirectories(host.main());
    host.claim(disk, OWNER);
  }

  @Test
  void aDirectoryThatAnOperatorHasJustMadeKeepsItsOwner() throws IOException {
    disk.loseAllUnforced();

    assertThat(host.owner()).contains(OWNER);
  }

  @Test
  void whatALaterStartCompletesStays() throws IOException {
    Files.delete(host.groups());
    disk.forceAll();
    host.claim(disk, OWNER);
    disk.loseAllUnforced();

    assertThat(host.groups()).isDirectory();
  }

  @Test
  void aRetiredHostStaysRetired() throws IOException {
    host.retire(disk);
    disk.loseAllUnforced();

    assertThatThrownBy(host::refuseIfRetired).hasMessageContaining("must not serve them again");
  }

  @Test
  void anErasedReplicaDoesNotReturn() throws IOException {
    disk.created(host.replica(1));
    host.erase(disk, 1);
    disk.loseAllUnforced();

    assertThat(host.replica(1)).doesNotExist();
  }
}
