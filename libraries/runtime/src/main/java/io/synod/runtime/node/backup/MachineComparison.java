package io.synod.runtime.node.backup;

import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.node.io.HiddenMethods;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the state machine that reads a stopped store with the one that wrote it. Decorators do
 * not count. Two classes are related if one extends the other, or both extend one state machine.
 */
final class MachineComparison {
  private final HiddenMethods reader;
  private final List<String> own;

  /** {@code former} has earlier names of that machine, with commas between them. */
  MachineComparison(StateMachine machine, String former) {
    this.reader = new HiddenMethods(machine);
    this.own = names(reader.innermost() + "," + former);
  }

  /**
   * Returns a warning if the classes that the store names are only related to those of the reader.
   *
   * @throws StorageException if one of them is unrelated, or is not there to show its superclasses
   */
  Optional<String> check(String written, Path directory) throws StorageException {
    List<String> others = names(written).stream().filter(name -> !own.contains(name)).toList();
    if (others.isEmpty()) {
      return Optional.empty();
    }
    String difference = "the store in " + directory + " belongs to the state machine " + written
        + ", not to " + reader.innermost();
    String key = RuntimeSettings.RECOVER_WRITTEN_BY.key() + "=" + written;
    if (!others.stream().allMatch(this::isRelated)) {
      throw new StorageException("nothing was written, because " + difference + ": use that class"
          + " (on the command line with --machine); if it was only renamed, set " + key);
    }
    return Optional.of(difference + ". It is read all the same, because the classes are related."
        + " If they differ in their commands or snapshots, the recovered state is wrong: check it"
        + " before you delete the old data. If they do not, " + key + " ends this warning");
  }

  private boolean isRelated(String written) {
    return reader.innermostClasses().stream().anyMatch(type ->
        Stream.of(type.getClassLoader(), Thread.currentThread().getContextClassLoader())
            .flatMap(loader -> load(written, loader).stream())
            .anyMatch(writer -> areRelated(type, writer)));
  }

  private static boolean areRelated(Class<?> reading, Class<?> writer) {
    return !Collections.disjoint(lineage(reading), lineage(writer)) && !renames(reading, writer);
  }

  /**
   * A subclass that adds nothing but a name counts as a renamed class, which needs the key. This
   * protects no data: the compatibility kit of release 8ba12e97 requires that refusal.
   */
  private static boolean renames(Class<?> reading, Class<?> writer) {
    try {
      return reading.getSuperclass() == writer && !reading.isAnonymousClass()
          && reading.getDeclaredMethods().length + reading.getDeclaredFields().length == 0;
    } catch (LinkageError e) {
      return false; // it has a member, whose type is of a library that is not installed
    }
  }

  /** That class and its superclasses. The base of all decorators says nothing about the data. */
  private static List<Class<?>> lineage(Class<?> machine) {
    return Stream.<Class<?>>iterate(machine, Objects::nonNull, Class::getSuperclass)
        .filter(type -> StateMachine.class.isAssignableFrom(type)
            && type != ForwardingStateMachine.class).toList();
  }

  /** Runs no code of that class. */
  private static Optional<Class<?>> load(String name, ClassLoader loader) {
    try {
      return Optional.of(Class.forName(name, false, loader));
    } catch (ClassNotFoundException | LinkageError e) {
      return Optional.empty();
    }
  }

  private static List<String> names(String list) {
    return Stream.of(list.split(",", -1)).map(String::strip).toList();
  }
}
