package io.synod.typed.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.client.SynodClient;
import io.synod.runtime.Synod;
import io.synod.server.Main;
import io.synod.testkit.cluster.FreePorts;
import io.synod.typed.TypedClient;
import io.synod.typed.blocks.Counters;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("slow")
class LeaseRolesTest {
  private static final Counters.Value VALUE = new Counters.Value("a");
  private static final Counters.Add ADD = new Counters.Add("a", 1);

  @TempDir
  private Path directory;
  private final String address = "127.0.0.1:" + FreePorts.find(1).get(0);

  private void keys(String... words) {
    String[] line = Stream.concat(Stream.of("keys", "--dir", keysOf("").toString()),
        Stream.of(words)).toArray(String[]::new);
    assertThat(Main.commandLine().setOut(new PrintWriter(Writer.nullWriter())).execute(line))
        .isZero();
  }

  private Path keysOf(String name) {
    return directory.resolve("keys").resolve(name);
  }

  @Test
  void aUserWhoMayOnlyReadGetsNoLeaseAndHoldsNoWriteBack() throws Exception {
    keys("init");
    keys("node", "n1");
    keys("user", "--role", "read", "reader");
    try (Node node = Synod.node().set("synod.node", "n1").set("synod.members", "n1@" + address)
            .set("synod.data", directory.resolve("n1").toString())
            .set("synod.keys", keysOf("n1").toString())
            .stateMachine(Tally.machine(new Leases().terms())).start();
        SynodClient reader =
            SynodClient.builder("synod").node(address).keys(keysOf("reader")).build();
        var cache = new LeaseClient<>(Tally.TYPES, reader::submit, reader::read)) {

      assertThatThrownBy(() -> cache.query(VALUE)).hasMessageContaining("role");
      assertThatThrownBy(() -> cache.submit(ADD)).hasMessageContaining("role");

      assertThat(node.submit(Tally.TYPES.encode(ADD)).toCompletableFuture().join())
          .isInstanceOf(Outcome.Applied.class);
      assertThat(new TypedClient<>(Tally.TYPES, reader::submit, reader::read).query(VALUE)).isOne();
    }
  }
}
