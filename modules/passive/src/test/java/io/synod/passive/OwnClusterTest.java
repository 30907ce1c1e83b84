package io.synod.passive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.Ballot;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.StorageException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which passive acceptors a process uses. */
class OwnClusterTest {
  private static final ClusterId OWN = new ClusterId(1);
  private static final Incarnation STORE = new Incarnation(7);

  private ClusterId owner = ClusterId.NONE;
  private boolean keepsId = true;
  private List<DurableRecord> records = List.of();
  private final PassiveAcceptorStore store = new PassiveAcceptorStore() {
    @Override
    public Incarnation incarnation() {
      return STORE;
    }

    @Override
    public List<DurableRecord> own() {
      return records;
    }

    @Override
    public MergedBlocks writeThenRead(BlockUpdate update) {
      return MergedBlocks.EMPTY;
    }

    @Override
    public Optional<ClusterId> claim(ClusterId cluster) {
      owner = owner.isKnown() ? owner : cluster;
      return Optional.of(owner).filter(id -> keepsId);
    }

    @Override
    public void close() {}
  };

  @Test
  void theFirstClusterKeepsAnAcceptor() throws StorageException {
    new OwnCluster(OWN, List.of()).claim(store, false);
    assertThatThrownBy(() -> new OwnCluster(new ClusterId(2), List.of(STORE)).claim(store, true))
        .hasMessageContainingAll("another cluster", OWN.toString());
  }

  @Test
  void aProcessWithoutTheIdUsesOnlyAnAcceptorThatItHasMet() throws StorageException {
    owner = OWN;
    new OwnCluster(ClusterId.NONE, List.of(STORE)).claim(store, false);
    assertThatThrownBy(() -> OwnCluster.UNKNOWN.claim(store, false))
        .hasMessageContaining("existing cluster");
  }

  @Test
  void votesWithoutAnIdAreTakenOnlyFromAKnownAcceptor() throws StorageException {
    records = List.of(new DurableRecord.Voted(Ballot.BOTTOM, InstanceId.FIRST, List.of()));
    assertThatThrownBy(() -> new OwnCluster(OWN, List.of()).claim(store, false))
        .hasMessageContaining("has never used it");
    assertThat(owner).isEqualTo(ClusterId.NONE);

    new OwnCluster(OWN, List.of(STORE)).claim(store, false);
    assertThat(owner).isEqualTo(OWN);
  }

  @Test
  void anAcceptorThatKeepsNoIdIsUsedByNewProcessesToo() {
    keepsId = false;
    records = List.of(new DurableRecord.Voted(Ballot.BOTTOM, InstanceId.FIRST, List.of()));
    assertThatCode(() -> new OwnCluster(OWN, List.of()).claim(store, false))
        .doesNotThrowAnyException();
  }
}
