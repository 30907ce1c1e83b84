package io.synod.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.node.Node;
import io.synod.api.replication.Outcome;
import io.synod.client.SynodClient;
import io.synod.examples.embedding.Counter;
import io.synod.integration.harness.ChildProcess;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.FreePorts;
import java.io.File;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A web container gives each deployment a class loader of its own, and keeps its threads. */
@Tag("slow")
class RedeploymentTest {
  /** Has a node with an admin port, and a client. */
  public record Application(Path data) implements Callable<Object> {

    @Override
    public Object call() throws Exception {
      String address = FreePorts.HOST + ":" + FreePorts.one();
      try (Node node = Synod.node().stateMachine(new Counter()).set("synod.node", "n1")
              .set("synod.members", "n1@" + address).set("synod.data", data.toString())
              .set("synod.admin.listen", FreePorts.HOST + ":" + FreePorts.one()).start();
          SynodClient client = SynodClient.builder("synod").node(address).build()) {
        Outcome outcome = client.submit(new byte[Long.BYTES]).toCompletableFuture().get();
        return outcome + " at " + node.status().toCompletableFuture().get().node();
      }
    }
  }

  /** Has only a node, which needs no thread of the JDK. */
  public record OnlyNode(Path data) implements Callable<Object> {

    @Override
    public Object call() throws Exception {
      try (Node node = Synod.node().stateMachine(new Counter()).set("synod.node", "n1")
          .set("synod.members", "n1@" + FreePorts.HOST + ":" + FreePorts.one())
          .set("synod.data", data.toString()).start()) {
        return node.submit(new byte[Long.BYTES]).toCompletableFuture().get().toString();
      }
    }
  }

  private static WeakReference<ClassLoader> deploy(Class<?> type, String data) throws Exception {
    List<URL> jars = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      jars.add(Path.of(entry).toUri().toURL());
    }
    try (URLClassLoader loader =
        new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Callable<?> application = (Callable<?>) loader.loadClass(type.getName())
          .getConstructor(Path.class).newInstance(Path.of(data));
      assertThat(application.call()).asString().startsWith("Applied");
      return new WeakReference<>(loader);
    }
  }

  /** Runs in a JVM that clears soft references at once. */
  public static void main(String[] arguments) throws Exception {
    // Threads that the JDK starts once keep a loader. The last one stays until the next start.
    WeakReference<ClassLoader> plain = deploy(OnlyNode.class, "plain");
    deploy(Application.class, "first");
    WeakReference<ClassLoader> loader = deploy(Application.class, "second");
    deploy(Application.class, "third");
    await().atMost(Duration.ofSeconds(30)).until(() -> {
      System.gc();
      return plain.get() == null && loader.get() == null;
    });
  }

  @Test
  void theClassesOfAClosedNodeAreFreed(@TempDir Path directory) throws Exception {
    assertThat(ChildProcess.complaint(directory, System.getProperty("java.home") + "/bin/java "
        + ThisBuild.SHORT_LIVED + " -XX:SoftRefLRUPolicyMSPerMB=0 -cp '"
        + System.getProperty("java.class.path") + "' " + RedeploymentTest.class.getName()))
        .isEmpty();
  }
}
