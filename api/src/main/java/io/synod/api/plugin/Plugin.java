package io.synod.api.plugin;

import java.util.Arrays;
import java.util.List;

/**
 * One option for one slot. {@link java.util.ServiceLoader} finds it under this interface, so a jar
 * on the class path is enough. Each slot has a sub-interface with the factory method. Instances are
 * stateless.
 */
public interface Plugin {
  /** The slot that this option is for. */
  Slot slot();

  /** The name that selects it in a configuration; unique within the slot. */
  String name();

  /** A description in one line. Implement it: the default serves plugins of earlier releases. */
  default String description() {
    return meaning();
  }

  /** The configuration keys that it reads. */
  default List<Setting<?>> settings() {
    return List.of();
  }

  /**
   * What one of its {@link #settings} concerns. By default, the keys of a storage, a transport or a
   * passive acceptor concern the process, and all others each log.
   */
  default KeyScope scope(Setting<?> setting) {
    return switch (slot()) {
      case STORAGE, TRANSPORT, PASSIVE -> KeyScope.PROCESS;
      default -> KeyScope.EACH_LOG;
    };
  }

  /**
   * The reasons why this option cannot work with these settings, with the names of the keys; empty
   * if it can. Called before anything is created.
   */
  default List<String> validate(Settings settings) {
    return contradictions(settings);
  }

  /** @deprecated Use {@link #description}. */
  @Deprecated
  default String meaning() {
    boolean described = Arrays.stream(getClass().getMethods()).anyMatch(method ->
        method.getName().equals("description") && method.getParameterCount() == 0
            && method.getDeclaringClass() != Plugin.class);
    return described ? description() : name(); // else the two defaults would call each other
  }

  /** @deprecated Implement {@link #validate}. */
  @Deprecated
  default List<String> contradictions(Settings settings) {
    return List.of();
  }
}
