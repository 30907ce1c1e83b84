package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.node.Node;
import io.synod.api.replication.ReadOutcome;
import io.synod.runtime.Synod;
import io.synod.server.kv.KeyValueMachine;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.server.kv.Reply;
import io.synod.testkit.cluster.NodeAddresses;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BackupInHostTest {
  @Test
  void theBackupOfEveryReleaseBecomesAGroup(@TempDir Path directory) throws Exception {
    try (Host host = Synod.host().set("synod.node", "h1")
        .set("synod.members", "h1@" + NodeAddresses.free(1).get(0).listen())
        .set("synod.data", directory.resolve("h1").toString())
        .set("synod.storage.file.segment", "256K").machines(id -> new KeyValueMachine()).start()) {
      assertThat(Release.all()).filteredOn(release -> release.dataSet("backup").exists())
          .isNotEmpty().allSatisfy(release -> restoreAndRead(host, release, directory));
    }
  }

  private static void restoreAndRead(Host host, Release release, Path directory) throws Exception {
    DataSet data = release.dataSet("backup");
    String group = release.toString();
    try (InputStream backup =
        Files.newInputStream(data.unpack(directory.resolve(group)).resolve("backup.gz"))) {
      host.restore(GroupSpec.named(group), backup).toCompletableFuture().join();
    }
    Node node = host.replica(group).toCompletableFuture().join().orElseThrow();
    data.expected().required("values").forEachEntry((key, value) -> assertThat(node
        .read(KvCodec.encode(Operation.GET, StoredKeys.bytes(key))).toCompletableFuture().join())
        .isInstanceOfSatisfying(ReadOutcome.Answer.class, answer -> assertThat(answer.result())
            .isEqualTo(Reply.bulk(StoredKeys.bytes(value.asText())))));
  }
}
