package io.synod.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DescriptorsTest {
  private int open = 300;
  private final Descriptors process = new Descriptors(1024, () -> open);

  private Descriptors.Quota flooded() {
    Descriptors.Quota port = process.quota(4096);
    while (port.take()) {
      open++;
    }
    return port;
  }

  @Test
  void connectionsLeaveAQuarterFreeBesideTheFilesOfTheApplication() {
    Descriptors.Quota port = flooded();
    assertThat(open).isEqualTo(768);
    assertThat(port.refusal("its key")).contains("1024", "ulimit -n");
    port.release();
    open--;
    assertThat(port.take()).isTrue();
  }

  @Test
  void aFloodedPortLeavesSomeConnectionsToEachOther() {
    flooded();
    assertThat(List.of(flooded().taken(), flooded().taken())).containsOnly(32);
  }
}
