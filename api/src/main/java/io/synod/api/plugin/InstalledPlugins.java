package io.synod.api.plugin;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/**
 * The plugins on a class path. A plugin that was built for another release, and does not fit this
 * one, is left out and reported, so that it stops only those who choose it.
 */
public final class InstalledPlugins {
  private static final String SERVICES = "META-INF/services/" + Plugin.class.getName();

  private final ClassLoader loader;
  private final List<Plugin> usable = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private final List<Setting<?>> unusedSettings = new ArrayList<>();

  private InstalledPlugins(ClassLoader loader) {
    this.loader = Objects.requireNonNullElseGet(loader, ClassLoader::getSystemClassLoader);
  }

  /**
   * Loads the plugins with {@link ServiceLoader}. Synod's own are found also if no service file
   * lists them.
   *
   * @param loader null is the system class loader
   * @throws ServiceConfigurationError if a plugin cannot be loaded for another reason than its
   *     release, for example because a library is missing
   */
  public static InstalledPlugins find(ClassLoader loader) {
    InstalledPlugins installed = new InstalledPlugins(loader);
    installed.load();
    return installed;
  }

  /** The plugins that fit this release. */
  public List<Plugin> usable() {
    return List.copyOf(usable);
  }

  /** One sentence for each plugin that was left out. It names the jar, and says what to do. */
  public List<String> problems() {
    return List.copyOf(problems);
  }

  /** The keys of the plugins that were left out, as far as known. A file may still contain them. */
  public List<Setting<?>> unusedSettings() {
    return List.copyOf(unusedSettings);
  }

  private void load() {
    Map<String, Plugin> loaded = new LinkedHashMap<>();
    List<Error> failures = new ArrayList<>();
    Iterator<Plugin> plugins = ServiceLoader.load(Plugin.class, loader).iterator();
    boolean more = true;
    while (more) {
      try {
        more = plugins.hasNext();
        if (more) {
          Plugin plugin = plugins.next();
          loaded.put(plugin.getClass().getName(), plugin);
        }
      } catch (ServiceConfigurationError | LinkageError e) {
        failures.add(e);
        if (failures.size() > listed().size()) {
          throw cannotLoad(SERVICES, e); // the iterator does not get past this error
        }
      }
    }
    loaded.forEach(this::admit);
    if (!failures.isEmpty()) {
      explain(listed().keySet().stream().filter(name -> !loaded.containsKey(name)).toList(),
          failures);
    }
    Map<String, URL> tried = failures.isEmpty() ? Map.of() : listed();
    ShippedPlugins.CLASSES.stream()
        .filter(name -> !loaded.containsKey(name) && !tried.containsKey(name))
        .forEach(name -> ShippedPlugins.create(name, loader).ifPresent(usable::add));
    if (usable.stream().filter(InstalledPlugins::isNamedSites).count() > 1) {
      usable.removeIf(plugin -> plugin.getClass().getName().equals(ShippedPlugins.SITES));
    }
  }

  private static boolean isNamedSites(Plugin plugin) {
    return plugin instanceof Plugins.Quorum && "sites".equals(plugin.name());
  }

  private void admit(String name, Plugin plugin) {
    // The check would slow down every start, and Synod's own plugins are released with it.
    Optional<String> mismatch = LinkageCheck.isOfSynod(name) ? Optional.empty()
        : new LinkageCheck(loader).mismatch(name);
    if (mismatch.isEmpty()) {
      usable.add(plugin);
      return;
    }
    String called;
    try {
      called = "'" + plugin.name() + "'";
      unusedSettings.addAll(plugin.settings());
    } catch (LinkageError e) {
      called = name;
    }
    leaveOut(called, jarOf(name), mismatch.get());
  }

  /** The loader does not always say which class has failed, but it fails in the order of files. */
  private void explain(List<String> failed, List<Error> failures) {
    if (failed.size() != failures.size()) {
      throw cannotLoad(SERVICES, failures.get(0));
    }
    for (int i = 0; i < failed.size(); i++) {
      String name = failed.get(i);
      Error failure = failures.get(i);
      String jar = jar(listed().get(name), SERVICES);
      leaveOut(name, jar, new LinkageCheck(loader).mismatch(name)
          .orElseThrow(() -> cannotLoad(name + " in " + jar, failure)));
    }
  }

  private void leaveOut(String plugin, String jar, String mismatch) {
    problems.add("the plugin " + plugin + " in " + jar + " was built for another release of Synod"
        + " and cannot be chosen: " + mismatch + "; build it against this release"
        + " (docs/upgrading.md), or remove the jar");
  }

  static ServiceConfigurationError cannotLoad(String what, Throwable failure) {
    Throwable cause = failure.getCause();
    return new ServiceConfigurationError(
        what + ": " + failure + (cause == null ? "" : ": " + cause), failure);
  }

  /** The classes that service files name, each with the first such file. */
  private Map<String, URL> listed() {
    Map<String, URL> classes = new LinkedHashMap<>();
    try {
      for (URL file : Collections.list(loader.getResources(SERVICES))) {
        try (InputStream in = file.openStream()) {
          new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
              .map(line -> line.replaceFirst("#.*", "").strip()).filter(name -> !name.isEmpty())
              .forEach(name -> classes.putIfAbsent(name, file));
        }
      }
    } catch (IOException e) {
      throw cannotLoad(SERVICES, e);
    }
    return classes;
  }

  private String jarOf(String className) {
    String file = LinkageCheck.fileOf(className);
    return jar(loader.getResource(file), file);
  }

  /** The jar or directory that contains a resource. */
  private static String jar(URL url, String resource) {
    return URLDecoder.decode(String.valueOf(url).replace("+", "%2B"), StandardCharsets.UTF_8)
        .replace("/" + resource, "").replaceAll("^(jar:)?file:|!$", "");
  }
}
