package io.synod.commands.node;

import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.IoErrors;
import io.synod.security.SafeLog;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The classes of an application, also those that Spring Boot or a war nests in a jar. Its libraries
 * go before those of the command line, because another version could compute another state. Until
 * it is closed, it is the loader of the calling thread, so that its plugins are found.
 */
final class ApplicationJars extends URLClassLoader {
  /** Objects of these packages pass between Synod and the application. */
  private static final List<String> SHARED = List.of("io.synod.", "synod.shaded.", "org.slf4j.",
      "org.rocksdb.", "com.google.inject.", "jakarta.inject.", "com.esotericsoftware.kryo.kryo5.");
  private static final List<String> NESTS = List.of("BOOT-INF/", "WEB-INF/");

  private final List<Path> unpacked = new ArrayList<>();
  private final ClassLoader before = Thread.currentThread().getContextClassLoader();

  ApplicationJars(List<Path> jars) {
    super(new URL[0], ApplicationJars.class.getClassLoader());
    for (Path jar : jars) {
      try {
        add(jar);
      } catch (IOException e) {
        close();
        throw CommandFailedException.usage(
            "cannot load --jar " + jar + ": " + IoErrors.reason(e), e);
      }
    }
    Thread.currentThread().setContextClassLoader(this);
  }

  private void add(Path jar) throws IOException {
    addURL(jar.toUri().toURL());
    if (Files.isDirectory(jar)) {
      try (Stream<Path> files = Files.list(jar)) {
        for (Path file : files.filter(each -> each.toString().endsWith(".jar")).sorted().toList()) {
          add(file);
        }
      }
      return;
    }
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (String nest : NESTS) {
        if (zip.stream().anyMatch(entry -> entry.getName().startsWith(nest))) {
          addURL(URI.create("jar:" + jar.toUri() + "!/" + nest + "classes/").toURL());
          unpackJars(zip, nest + "lib/");
        }
      }
    }
  }

  private void unpackJars(ZipFile zip, String directory) throws IOException {
    for (ZipEntry entry : Collections.list(zip.entries())) {
      if (entry.getName().startsWith(directory) && entry.getName().endsWith(".jar")) {
        Path copy = Files.createTempFile("synod-copy", ".jar");
        unpacked.add(copy);
        try (InputStream in = zip.getInputStream(entry);
            OutputStream out = Files.newOutputStream(copy)) {
          in.transferTo(out);
        }
        addURL(copy.toUri().toURL());
      }
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    String file = name.replace('.', '/') + ".class";
    boolean isOwn = findLoadedClass(name) == null && SHARED.stream().noneMatch(name::startsWith)
        && getPlatformClassLoader().getResource(file) == null && findResource(file) != null;
    return isOwn ? findClass(name) : super.loadClass(name, resolve);
  }

  @Override
  public URL getResource(String name) {
    URL own = findResource(name);
    return own != null ? own : super.getResource(name);
  }

  @Override
  public void close() {
    Thread.currentThread().setContextClassLoader(before);
    try {
      super.close();
      for (Path copy : unpacked) {
        Files.deleteIfExists(copy);
      }
    } catch (IOException e) {
      SafeLog.of(ApplicationJars.class).warn("cannot delete a temporary jar: {}", e.toString());
    }
  }
}
