package io.synod.runtime;

import io.synod.api.node.Health;
import io.synod.api.plugin.Setting;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the {@link AdminLibrary} by its name, which also works in a fat jar. */
final class InstalledAdmin {
  private static final String CLASS = "io.synod.admin.embedded.EmbeddedAdmin";
  private static final Optional<AdminLibrary> LIBRARY = find();

  private InstalledAdmin() {}

  private static Optional<AdminLibrary> find() {
    try {
      return Optional.of(
          Class.forName(CLASS).asSubclass(AdminLibrary.class).getConstructor().newInstance());
    } catch (ClassNotFoundException e) {
      return Optional.empty();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("synod-admin must have the version of synod-runtime", e);
    }
  }

  /** The keys of the program, and those of the library that the program does not declare. */
  static List<Setting<?>> besides(List<Setting<?>> ofProgram) {
    List<Setting<?>> all = new ArrayList<>(ofProgram);
    LIBRARY.stream().flatMap(library -> library.settings().stream())
        .filter(key -> ofProgram.stream().noneMatch(own -> own.key().equals(key.key())))
        .forEach(all::add);
    return all;
  }

  static Optional<AdminLibrary.Port> portOf(NodeConfig config, Supplier<Health> application)
      throws InvalidConfigurationException {
    return LIBRARY.isPresent() ? LIBRARY.get().portOf(config, application) : Optional.empty();
  }
}
