package io.synod.systems;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.client.SynodClient;
import io.synod.junit.SynodCluster;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.FreePorts;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Makes embedded nodes create, reuse, copy and delete each kind of their files. */
final class EmbeddingProgram {
  private static final int COMMANDS = 12;
  private static final byte[] COMMAND = new byte[3000];

  private EmbeddingProgram() {}

  private static final class Counter implements StateMachine {
    private byte count;

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      return new byte[] {++count};
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return new byte[] {count};
    }

    @Override
    public SnapshotContent snapshot() {
      byte now = count;
      return out -> out.write(now);
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      count = new DataInputStream(snapshot).readByte();
    }
  }

  public static void main(String[] arguments) throws Exception {
    try (SocketChannel channel = SocketChannel.open()) {
      channel.supportedOptions(); // The JDK must find its own native code first.
    }
    System.setProperty(
        "os.name", OtherSystem.valueOf(System.getProperty(OtherSystem.PROPERTY)).osName());
    ExtensionContext test = (ExtensionContext) Proxy.newProxyInstance(
        ExtensionContext.class.getClassLoader(), new Class<?>[] {ExtensionContext.class},
        (proxy, method, none) -> "its unique id");
    SynodCluster cluster = SynodCluster.of(Counter::new).set("synod.storage.file.segment", "8K")
        .set("synod.broadcast.retain-bytes", "0");
    cluster.beforeEach(test);
    try {
      use(cluster, Path.of(arguments[0]).resolve("restored"));
    } finally {
      cluster.afterEach(test);
    }
  }

  private static void use(SynodCluster cluster, Path restored) throws Exception {
    write(cluster.node("n1"));
    // Its snapshot is open while later ones replace it.
    try (InputStream backup = await(cluster.node("n1").backup())) {
      cluster.kill("n3");
      for (int round = 0; round < 3; round++) {
        write(cluster.node("n1"));
        await(cluster.node("n1").snapshot());
        await(cluster.node("n2").snapshot());
      }
      restore(backup, restored);
    }
    cluster.start("n3");
    assertThat(count(cluster.node("n3").submit(COMMAND))).isEqualTo(4 * COMMANDS + 1);
    cluster.kill("n1");
    cluster.start("n1");
    try (SynodClient client =
        SynodClient.builder(cluster.name()).nodes(cluster.addresses()).build()) {
      assertThat(count(client.submit(COMMAND))).isEqualTo(4 * COMMANDS + 2);
    }
  }

  private static void restore(InputStream backup, Path directory) throws Exception {
    NodeBuilder builder = Synod.node().set("synod.cluster", "restored").set("synod.node", "r")
        .set("synod.members", "r@127.0.0.1:" + FreePorts.one())
        .set("synod.data", directory.toString());
    builder.stateMachine(new Counter()).restore(backup);
    try (Node node = builder.stateMachine(new Counter()).start()) {
      assertThat(count(node.submit(COMMAND))).isEqualTo(COMMANDS + 1);
    }
    Files.move(directory, directory.resolveSibling("closed"));
  }

  private static void write(Node node) throws Exception {
    for (int i = 0; i < COMMANDS; i++) {
      count(node.submit(COMMAND));
    }
  }

  private static int count(CompletionStage<Outcome> submitted) throws Exception {
    return ((Outcome.Applied) await(submitted)).result()[0];
  }

  private static <T> T await(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(2, TimeUnit.MINUTES);
  }
}
