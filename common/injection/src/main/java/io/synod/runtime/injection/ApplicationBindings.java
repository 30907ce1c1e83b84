package io.synod.runtime.injection;

import com.google.inject.Injector;
import com.google.inject.Module;
import io.synod.api.plugin.Plugin;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an application adds to the plugins that a configuration names.
 *
 * @param plugins each takes the place of the configured one in its slot
 * @param parent the injector of the application
 */
public record ApplicationBindings(
    List<Module> modules, List<Plugin> plugins, Optional<Injector> parent) {
  /** Adds nothing. */
  public static final ApplicationBindings NONE =
      new ApplicationBindings(List.of(), List.of(), Optional.empty());

  /** A copy with one more module. */
  public ApplicationBindings module(Module module) {
    Objects.requireNonNull(module, "module");
    return new ApplicationBindings(
        Stream.concat(modules.stream(), Stream.of(module)).toList(), plugins, parent);
  }

  /**
   * A copy with one more plugin. It replaces an earlier one of its class, which was meant for an
   * earlier node of the same builder.
   */
  public ApplicationBindings plugin(Plugin plugin) {
    Objects.requireNonNull(plugin, "plugin");
    Stream<Plugin> others = plugins.stream()
        .filter(other -> other.getClass() != plugin.getClass() || !plugin.slot().isChosen());
    return new ApplicationBindings(
        modules, Stream.concat(others, Stream.of(plugin)).toList(), parent);
  }

  /** A copy with this parent. */
  public ApplicationBindings parent(Injector injector) {
    return new ApplicationBindings(
        modules, plugins, Optional.of(Objects.requireNonNull(injector, "parent")));
  }
}
