package io.synod.integration.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.client.SynodClient;
import io.synod.integration.harness.CountingClient;
import io.synod.integration.harness.PreviousRelease;
import java.io.Closeable;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A {@link CountingClient} that sees only the jars of an earlier release. */
final class ReleaseClient implements Closeable {
  /**
   * When a loader is freed, its copy of Netty's native library unregisters the methods of the
   * classes with the same names in the system class loader, and so breaks later tests in this JVM.
   */
  private static final Queue<ClassLoader> KEPT = new ConcurrentLinkedQueue<>();

  private final URLClassLoader loader;
  private final Object client;

  ReleaseClient(String commit, String cluster, List<String> nodes) throws Exception {
    List<URL> path = new ArrayList<>();
    for (Path jar : PreviousRelease.jars(commit)) {
      path.add(jar.toUri().toURL());
    }
    path.add(CountingClient.class.getProtectionDomain().getCodeSource().getLocation());
    loader = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    KEPT.add(loader);
    assertThat(loader.loadClass(SynodClient.class.getName()).getProtectionDomain().getCodeSource()
        .getLocation().getPath()).as("where the client's classes come from").contains(commit);
    // ServiceLoader would find the transports of this release otherwise.
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      client = loader.loadClass(CountingClient.class.getName())
          .getConstructor(String.class, List.class).newInstance(cluster, nodes);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /** See {@link CountingClient#run}. */
  void run() {
    ((Runnable) client).run();
  }

  @Override
  public void close() throws IOException {
    ((Closeable) client).close();
    loader.close();
  }
}
