package io.synod.rules;

import io.synod.api.Internal;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The public top-level types of the published jars, and which of them are stable. */
public record PublishedTypes(List<Class<?>> all) {
  /** Those of this source tree. */
  public static PublishedTypes read() throws IOException {
    return of(SourceTree.read(SourceTree.root()));
  }

  static PublishedTypes of(List<SourceFile> files) {
    Set<String> poms = files.stream().filter(PublishedTypes::isPomOfAPublishedModule)
        .map(SourceFile::path).collect(Collectors.toSet());
    List<Class<?>> types = new ArrayList<>();
    names(files, module -> poms.contains(module + "/pom.xml"))
        .forEach(name -> types.add(load(name)));
    types.removeIf(type -> !Modifier.isPublic(type.getModifiers()));
    types.sort(Comparator.comparing(Class::getName));
    return new PublishedTypes(types);
  }

  /** The names of all top-level types of these modules, also of modules that are not published. */
  public static List<String> namesIn(String... modules) throws IOException {
    return names(SourceTree.read(SourceTree.root()), List.of(modules)::contains);
  }

  private static List<String> names(List<SourceFile> files, Predicate<String> modules) {
    return files.stream().filter(file -> file.isMainJava() && modules.test(file.module()))
        .filter(file -> !file.name().equals("package-info.java"))
        .map(file -> file.packageName() + "." + file.name().replace(".java", "")).toList();
  }

  /** A module of the group io.synod.modules is published as a part of another jar. */
  private static boolean isPomOfAPublishedModule(SourceFile file) {
    return file.name().equals("pom.xml")
        && (file.text().contains("<module.name>")
            || file.text().matches("(?s).*</parent>\\s*<groupId>io.synod.modules<.*"));
  }

  static Class<?> load(String name) {
    try {
      return Class.forName(name, false, PublishedTypes.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(name + " is not on the class path", e);
    }
  }

  /** The stable top-level types. */
  public List<Class<?>> stable() {
    return all.stream().filter(PublishedTypes::isStable).toList();
  }

  /** Whether the type is public or protected, and is stable or an unmarked part of a stable one. */
  static boolean isStable(Class<?> type) {
    if ((type.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) == 0
        || type.isAnnotationPresent(Internal.class)) {
      return false;
    } else if (type.getDeclaringClass() != null) {
      return isStable(type.getDeclaringClass());
    }
    return exceptions(type.getPackage()).contains(type);
  }

  static List<Class<?>> exceptions(Package of) {
    Internal mark = of.getAnnotation(Internal.class);
    return mark == null ? List.of() : Stream.concat(Stream.of(mark.except()),
        Stream.of(mark.exceptDeprecated()).map(name -> load(of.getName() + "." + name))).toList();
  }
}
