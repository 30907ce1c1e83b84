package io.synod.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.admin.AdminServer;
import io.synod.admin.ServerMetrics;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import java.nio.file.Path;

/** A backup, and the configuration of the cluster that it is restored to. */
final class BackupFixture implements Fixture {
  private static final String FILE = "backup.gz";

  @Override
  public String name() {
    return "backup";
  }

  @Override
  public JsonNode write(Path directory) throws Exception {
    try (Site site = new Site(directory)) {
      site.configure("n1", "original", Site.members("n1"));
      KeyWriter keys = new KeyWriter(site, "n1");
      keys.round("n1", "first");
      keys.snapshot("n1");
      keys.round("n1", "second");
      try (ServerMetrics metrics = new ServerMetrics(); AdminServer admin = new AdminServer(
          site.node("n1"), metrics, Settings.DEFAULTS)) {
        int port = admin.start(new PeerAddress("127.0.0.1", 0));
        Commands.run("backup", "--server", "127.0.0.1:" + port, directory.resolve(FILE));
      }
      site.kill("n1");
      site.delete("n1");
      site.configure("n1", "restored", Site.members("n1"));
      return keys.expected("n1");
    }
  }

  @Override
  public void check(Path directory, JsonNode expected) throws Exception {
    Commands.run("restore", "--config", directory.resolve("n1.properties"),
        "-D", "synod.data=" + directory.resolve("data/n1"), directory.resolve(FILE));
    try (Site site = new Site(directory)) {
      StoredKeys.startAndCheck(site, expected);
    }
  }
}
