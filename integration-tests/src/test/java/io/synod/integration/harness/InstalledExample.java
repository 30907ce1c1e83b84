package io.synod.integration.harness;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Installs the plugins of an example for the nodes and clients that a test starts in this JVM. */
abstract class InstalledExample implements BeforeEachCallback, AfterEachCallback {
  private URLClassLoader loader;

  abstract List<Path> classPath() throws IOException;

  @Override
  public final void beforeEach(ExtensionContext context) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (Path entry : classPath()) {
      urls.add(entry.toUri().toURL());
    }
    Thread thread = Thread.currentThread();
    loader = new URLClassLoader(urls.toArray(URL[]::new), thread.getContextClassLoader());
    thread.setContextClassLoader(loader);
  }

  /** The loader stays open, because the threads of a library may end later, and load classes. */
  @Override
  public final void afterEach(ExtensionContext context) {
    if (loader != null) {
      Thread.currentThread().setContextClassLoader(loader.getParent());
    }
  }
}
