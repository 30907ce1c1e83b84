package io.synod.integration.harness;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Installs the storage of {@code examples/sqlite-storage} for the nodes in this JVM. */
public final class SqliteExample implements BeforeEachCallback, AfterEachCallback {
  private URLClassLoader loader;

  /** The plugin and its driver, for the class path of a process. */
  public static List<Path> files() {
    Examples.assumeJars();
    Path target = Examples.root().resolve("examples/sqlite-storage/target");
    return List.of(target.resolve("classes"), target.resolve("sqlite-jdbc.jar"));
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    URL[] urls = {files().get(0).toUri().toURL(), files().get(1).toUri().toURL()};
    Thread thread = Thread.currentThread();
    loader = new URLClassLoader(urls, thread.getContextClassLoader());
    thread.setContextClassLoader(loader);
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    if (loader != null) {
      Thread.currentThread().setContextClassLoader(loader.getParent());
      loader.close();
    }
  }
}
