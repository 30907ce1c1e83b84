package io.synod.integration.harness;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Installs the plugins of {@code examples/third-party} for the nodes that a test starts. */
public final class ExamplePlugins implements BeforeEachCallback, AfterEachCallback {
  private URLClassLoader loader;

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    URL classes = Path.of("../examples/third-party/target/classes").toUri().toURL();
    Thread thread = Thread.currentThread();
    loader = new URLClassLoader(new URL[] {classes}, thread.getContextClassLoader());
    thread.setContextClassLoader(loader);
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    Thread.currentThread().setContextClassLoader(loader.getParent());
    loader.close();
  }
}
