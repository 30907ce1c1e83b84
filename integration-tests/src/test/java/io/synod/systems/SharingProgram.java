package io.synod.systems;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Ballot;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.DurableRecord;
import io.synod.codec.KryoCodec;
import io.synod.storage.disk.DiskPlugin;
import io.synod.storage.disk.SharedStoragePlugin;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Makes one process read the header, the log and the lease that another one has written. */
final class SharingProgram {
  private SharingProgram() {}

  public static void main(String[] arguments) throws Exception {
    Ballot ballot = new Ballot(1, NodeId.of("n1"), 0);
    for (Plugins.Passive plugin : List.of(new DiskPlugin(), new SharedStoragePlugin())) {
      URI address = URI.create(plugin.name() + "://" + Files.createDirectory(
          Path.of(arguments[0]).resolve(plugin.name())).toUri().getRawPath()
          + (plugin instanceof SharedStoragePlugin ? "?write=2s&lease=60s" : ""));
      try (PassiveAcceptorStore writer = open(plugin, address, "n1");
          PassiveAcceptorStore reader = open(plugin, address, "n2")) {
        writer.writeThenRead(new BlockUpdate(
            ballot, List.of(new DurableRecord.Promised(ballot)), Optional.empty()));
        assertThat(reader.writeThenRead(
            new BlockUpdate(Ballot.BOTTOM, List.of(), Optional.of(InstanceId.FIRST))).promised())
            .isEqualTo(ballot);
      }
    }
  }

  private static PassiveAcceptorStore open(Plugins.Passive plugin, URI address, String process)
      throws Exception {
    return plugin.open(address,
        new Plugins.PassiveClient("c", NodeId.of(process), NodeId.of("d"), new Incarnation(1)),
        new KryoCodec(), Settings.DEFAULTS.with(DiskPlugin.TIMEOUT, Duration.ofMinutes(1)));
  }
}
