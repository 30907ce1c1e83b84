package io.synod.api.plugin;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds out whether the classes of a plugin fit this release. The JVM links lazily: it would report
 * a missing method only at the first call, when the node may have written data and cast votes.
 */
final class LinkageCheck {
  private static final String SYNOD = "io.synod.";
  /** The packages of synod-api and synod-core, now or earlier. Other artifacts may be absent. */
  private static final Pattern ALWAYS_PRESENT = Pattern.compile("io\\.synod\\.(api|broadcast|codec"
      + "|consensus|election|link|quorum|reconfig|register|replication|sharedmemory"
      + "|storage\\.(file|memory))\\..*");

  private final ClassLoader loader;

  LinkageCheck(ClassLoader loader) {
    this.loader = loader;
  }

  static boolean isOfSynod(String className) {
    return className.startsWith(SYNOD);
  }

  /** The first thing that does not fit, in this class or in the classes that it uses. */
  Optional<String> mismatch(String plugin) {
    Set<String> seen = new HashSet<>(Set.of(plugin));
    Deque<String> open = new ArrayDeque<>(seen);
    while (!open.isEmpty()) {
      String name = open.remove();
      // A class that names nothing of Synod belongs to a library, which may be large.
      Optional<ClassReferences> file = read(name).filter(found ->
          name.equals(plugin) || found.classes().stream().anyMatch(LinkageCheck::isOfSynod));
      Optional<String> mismatch = file.flatMap(found ->
          missingClass(found).or(() -> missingMember(found)).or(() -> unimplemented(name))
              .or(() -> wrapsElection(found)));
      if (mismatch.isPresent()) {
        return Optional.of(name + " " + mismatch.get());
      }
      file.stream().flatMap(found -> found.classes().stream())
          .filter(used -> !isOfSynod(used) && !used.startsWith("java.") && seen.add(used))
          .forEach(open::add);
    }
    return Optional.empty();
  }

  private Optional<String> missingClass(ClassReferences file) {
    return file.classes().stream()
        .filter(name -> ALWAYS_PRESENT.matcher(name).matches() && load(name).isEmpty())
        .findFirst().map(name -> "uses " + name + ", which this release does not have");
  }

  private Optional<String> missingMember(ClassReferences file) {
    return file.members().stream()
        .filter(member -> load(member.owner()).filter(owner -> lacks(owner, member)).isPresent())
        .findFirst().map(member -> "uses " + member.owner() + "." + member.name()
            + ", which this release does not have with these types");
  }

  /** The elections of Synod lack the old methods, which exist only to be implemented. */
  private static Optional<String> wrapsElection(ClassReferences file) {
    return file.members().stream()
        .filter(member -> isOfSynod(member.owner()) && member.name().equals("create")
            && member.descriptor().startsWith("(Lio/synod/api/plugin/LayerContext;)"))
        .findFirst().map(member -> "calls " + member.owner() + ".create(LayerContext), which the"
            + " elections of this release do not have");
  }

  private static boolean lacks(Class<?> owner, ClassReferences.Member member) {
    try {
      return withSupertypes(owner).map(Class::getName).anyMatch(LinkageCheck::isOfSynod)
          && Stream.concat(withSupertypes(owner), Stream.of(Object.class))
              .flatMap(LinkageCheck::signatures)
              .noneMatch((member.name() + member.descriptor())::equals);
    } catch (LinkageError e) {
      return false; // a signature names an optional library, so there is no answer
    }
  }

  private Optional<String> unimplemented(String name) {
    try {
      return load(name).filter(type -> !Modifier.isAbstract(type.getModifiers())).stream()
          .flatMap(type -> Arrays.stream(type.getMethods()))
          .filter(method -> Modifier.isAbstract(method.getModifiers())
              && isOfSynod(method.getDeclaringClass().getName()))
          .map(method -> method.getDeclaringClass().getSimpleName() + "." + method.getName())
          .sorted().findFirst().map(method -> "does not implement " + method);
    } catch (LinkageError e) {
      return Optional.empty(); // a signature names an optional library, so there is no answer
    }
  }

  private static Stream<Class<?>> withSupertypes(Class<?> type) {
    return Stream.concat(Stream.of(type),
        Stream.concat(Stream.<Class<?>>of(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .filter(Objects::nonNull).flatMap(LinkageCheck::withSupertypes));
  }

  /** The name and descriptor of each member, as a class file has them. */
  private static Stream<String> signatures(Class<?> type) {
    return Stream.of(
        Stream.of(type.getDeclaredFields()).map(f -> f.getName() + f.getType().descriptorString()),
        Stream.of(type.getDeclaredMethods()).map(m -> m.getName() + types(m, m.getReturnType())),
        Stream.of(type.getDeclaredConstructors()).map(c -> "<init>" + types(c, void.class)))
        .flatMap(members -> members);
  }

  private static String types(Executable member, Class<?> result) {
    return MethodType.methodType(result, member.getParameterTypes()).toMethodDescriptorString();
  }

  /** Runs no code of the class. */
  private Optional<Class<?>> load(String name) {
    try {
      return Optional.of(Class.forName(name, false, loader));
    } catch (ClassNotFoundException | LinkageError e) {
      return Optional.empty();
    }
  }

  /** Empty if the class has no file that can be read; the JVM decides about it then. */
  private Optional<ClassReferences> read(String name) {
    try (InputStream file = loader.getResourceAsStream(fileOf(name))) {
      return file == null ? Optional.empty()
          : Optional.of(ClassReferences.read(new BufferedInputStream(file)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  static String fileOf(String className) {
    return className.replace('.', '/') + ".class";
  }
}
