package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.host.Host;
import io.synod.files.OsDisk;
import java.nio.file.Path;

/** The backup of all groups of a {@link HostFixture}. */
final class HostBackupFixture implements Fixture {
  @Override
  public String name() {
    return "host-backup";
  }

  @Override
  public JsonNode write(Path directory) throws Exception {
    JsonNode expected = new HostFixture().write(directory);
    try (Host host = HostFixture.start(directory)) {
      Site.result(host.backupAll(directory.resolve("backup"), line -> {}));
    }
    new OsDisk().deleteTree(directory.resolve("data"));
    return expected;
  }

  @Override
  public void check(Path directory, JsonNode expected) throws Exception {
    try (Host host = HostFixture.start(directory)) {
      assertThat(Site.result(host.restoreAll(directory.resolve("backup"), line -> {})))
          .satisfiesExactly(plain -> assertThat(plain).contains("1 of 3 replicas"),
              vertical -> assertThat(vertical).contains("1 of 2 replicas"));
    }
    new HostFixture().check(directory, expected);
  }
}
