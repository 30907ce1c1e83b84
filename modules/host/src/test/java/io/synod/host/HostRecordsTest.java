package io.synod.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Incarnation;
import org.junit.jupiter.api.Test;

class HostRecordsTest {
  private final ManualHost host = new ManualHost();

  @Test
  void aNewReplicaStartsOnlyWhenItsRecordIsDurable() {
    Runnable start = () -> {};
    new HostRecords(host.context).add(new HostRecords.Created(1, "g", new Incarnation(2)), start);
    assertThat(host.posted).isEmpty();

    host.endSyncs();
    assertThat(host.posted).containsExactly(start);
  }
}
