package io.synod.rules;

import io.synod.api.Internal;
import io.synod.compatibility.surface.JavaTypes;
import io.synod.compatibility.surface.Listing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules of docs/compatibility.md that hold within one release. Each returns its violations. */
final class BoundaryRules {
  private static final Pattern BINARY_NAME =
      Pattern.compile("\\bio\\.synod(?:\\.[a-z]\\w*)+\\.[A-Z][\\w$]*");
  private static final Pattern TOP_LEVEL_NAME =
      Pattern.compile("\\bio\\.synod(?!\\.examples\\.)(?:\\.[a-z]\\w*)+\\.[A-Z]\\w*");
  private static final Pattern SIMPLE_NAME = Pattern.compile("(?<![\\w.])[A-Z]\\w*");
  private static final Pattern NESTED_NAME = Pattern.compile("\\b(?=([A-Z]\\w*\\.[A-Z]\\w*))");
  private static final Pattern OWN_NAME = Pattern.compile(
      "\\b(?:(?:class|interface|record|enum)\\s+|import\\s+[\\w.]+\\.)([A-Z]\\w*)");
  private static final Pattern WHOLE_PACKAGE =
      Pattern.compile("\\bimport\\s+io\\.synod[a-z0-9.]*\\.\\*");
  private static final Pattern JAVA_BLOCK = Pattern.compile("(?s)```java(.*?)```");
  private static final Pattern JAVADOC_AND_ANNOTATIONS =
      Pattern.compile("(?s)/\\*\\*(.*?)\\*/\\s*(@MayGrow\\b)?|(@MayGrow\\b)");
  private static final Pattern GROWTH =
      Pattern.compile("Later[\\s*]+releases[\\s*]+may[\\s*]+add[\\s*]+(kinds|components)\\.");
  private static final Pattern LINK = Pattern.compile("\\{@link\\w*\\s+([^\\s}]+)");
  private static final Pattern INTERNAL = Pattern.compile("@Internal\\b");
  private static final Pattern TOLD_INTERNAL = Pattern.compile("@hidden\\b|@param \\w+ internal:");

  private final PublishedTypes types;
  private final Map<String, List<Class<?>>> bySimpleName;
  /** The nested types that are marked as internal, by names such as {@code Outer.Inner}. */
  private final Map<String, Class<?>> markedNested = new HashMap<>();

  BoundaryRules(PublishedTypes types) {
    this.types = types;
    this.bySimpleName = types.all().stream().collect(Collectors.groupingBy(Class::getSimpleName));
    for (Class<?> outer : types.stable()) {
      Stream.of(outer.getNestMembers()).filter(type -> type.isAnnotationPresent(Internal.class))
          .forEach(type -> markedNested.put(
              type.getEnclosingClass().getSimpleName() + "." + type.getSimpleName(), type));
    }
  }

  Set<String> everyPackageIsMarked() {
    Set<String> found = new TreeSet<>();
    for (Class<?> type : types.all()) {
      Package home = type.getPackage();
      if (!home.isAnnotationPresent(Internal.class)) {
        found.add(home.getName() + " has public types: write @Internal before 'package' in its"
            + " package-info.java, and import io.synod.api.Internal after it");
      }
      // The Javadoc finds the source file of an exception by its package and its name.
      PublishedTypes.exceptions(home).stream()
          .filter(stable -> !types.all().contains(stable) || !stable.getPackage().equals(home))
          .forEach(stable -> found.add(home.getName() + " excepts " + stable.getName()
              + ": name only the package's own public top-level types"));
    }
    return found;
  }

  List<String> deprecatedTypesAreStable() {
    return types.all().stream()
        .filter(type -> type.isAnnotationPresent(Deprecated.class))
        .filter(type -> !PublishedTypes.isStable(type))
        .map(type -> "only users need a deprecated type, but it is " + internal(type)).toList();
  }

  Set<String> stableSignaturesNameStableTypes() {
    Set<String> found = new TreeSet<>();
    Listing signatures = JavaTypes.of(types.stable());
    for (String name : signatures.names()) {
      BINARY_NAME.matcher(name + " " + signatures.facts(name)).results()
          .map(match -> PublishedTypes.load(match.group()))
          .filter(type -> !PublishedTypes.isStable(type))
          .forEach(type -> found.add(name + " names " + internal(type)));
    }
    return found;
  }

  /** The examples, and the blocks of Java in the documentation. */
  Set<String> examplesNameStableTypes(List<SourceFile> files) {
    Set<String> found = new TreeSet<>();
    for (SourceFile file : files) {
      List<Class<?>> named = new ArrayList<>();
      String code = "";
      if (file.name().endsWith(".md")) {
        code = JAVA_BLOCK.matcher(file.text()).results()
            .map(block -> JavaText.codeOnly(block.group(1))).collect(Collectors.joining());
        named.addAll(named(code, true));
      } else if (file.isJava() && file.path().startsWith("examples/")) {
        code = JavaText.codeOnly(file.text());
        named.addAll(named(code, WHOLE_PACKAGE.matcher(code).find()));
      }
      NESTED_NAME.matcher(code).results().map(name -> markedNested.get(name.group(1)))
          .filter(Objects::nonNull).forEach(named::add);
      named.stream().filter(type -> !PublishedTypes.isStable(type))
          .forEach(type -> found.add(file.path() + " names " + internal(type)));
    }
    return found;
  }

  private List<Class<?>> named(String code, boolean withoutImports) {
    List<Class<?>> named = new ArrayList<>();
    TOP_LEVEL_NAME.matcher(code).results().forEach(name ->
        named.add(PublishedTypes.load(name.group())));
    if (withoutImports) {
      Set<String> own = OWN_NAME.matcher(code).results().map(name -> name.group(1))
          .collect(Collectors.toSet());
      SIMPLE_NAME.matcher(code).results().map(MatchResult::group)
          .filter(name -> !own.contains(name))
          .map(name -> bySimpleName.getOrDefault(name, List.of()))
          .filter(candidates -> candidates.stream().noneMatch(PublishedTypes::isStable))
          .forEach(named::addAll);
    }
    return named;
  }

  /** The annotation decides; the tag or the word tells the reader of the Javadoc. */
  static List<String> javadocHidesInternalMembers(List<SourceFile> files) {
    List<String> found = new ArrayList<>();
    for (SourceFile file : files) {
      if (file.isMainJava() && !file.name().equals("package-info.java")
          && (file.text().contains("@Internal") || TOLD_INTERNAL.matcher(file.text()).find())
          && INTERNAL.matcher(JavaText.codeOnly(file.text())).results().count()
              != TOLD_INTERNAL.matcher(file.text()).results().count()) {
        found.add(file.path() + ": give each @Internal member the Javadoc tag @hidden, or a"
            + " component '@param name internal:', and no other member");
      }
    }
    return found;
  }

  /** Unlike the Javadoc tool, this runs at every commit, and refuses internal types too. */
  List<String> linksLeadToCurrentTypes(String page) {
    Set<String> targets = new TreeSet<>();
    types.stable().stream()
        .flatMap(type -> Stream.concat(Stream.of(type), Stream.of(type.getDeclaredClasses())))
        .filter(type -> PublishedTypes.isStable(type)
            && !type.getNestHost().isAnnotationPresent(Deprecated.class))
        .forEach(type -> targets.addAll(List.of(type.getCanonicalName(), type.getPackageName())));
    return LINK.matcher(page).results().map(link -> link.group(1))
        .filter(name -> !targets.contains(name))
        .map(name -> name + " is missing, internal or deprecated").toList();
  }

  /** The annotation decides; the sentence tells the reader of the Javadoc. */
  static List<String> javadocSaysWhatMayGrow(List<SourceFile> files) {
    List<String> found = new ArrayList<>();
    for (SourceFile file : files) {
      if (file.isMainJava() && (file.text().contains("@MayGrow") || file.text().contains("Later"))
          && !JAVADOC_AND_ANNOTATIONS.matcher(file.text()).results().allMatch(comment ->
              comment.group(3) == null
                  && GROWTH.matcher(comment.group(1)).find() == (comment.group(2) != null))) {
        found.add(file.path() + ": write @MayGrow right after each Javadoc that says 'Later"
            + " releases may add kinds.' or 'Later releases may add components.', and only there");
      }
    }
    return found;
  }

  /** The Javadoc plugin sees only direct dependencies, and builds no jar without any type. */
  static List<String> everyJarCanHaveJavadoc(List<SourceFile> files) {
    return files.stream()
        .filter(file -> file.path().endsWith("/pom.xml") && file.text().contains("<module.name>"))
        .filter(file -> !file.text().contains("<artifactId>synod-api</artifactId>"))
        .map(file -> file.path() + ": add the dependency synod-api, for the Javadoc").toList();
  }

  private static String internal(Class<?> type) {
    Class<?> outer = type.getNestHost();
    if (type.isAnnotationPresent(Internal.class)) {
      return "the internal type " + type.getName() + ": do without it, or remove its @Internal";
    }
    String entry = outer.isAnnotationPresent(Deprecated.class)
        ? "\"" + outer.getSimpleName() + "\" to @Internal(exceptDeprecated = ...)"
        : outer.getSimpleName() + ".class to @Internal(except = ...)";
    return "the internal type " + type.getName() + ": do without it, or make it stable for good by"
        + " adding " + entry + " in the package-info.java of " + type.getPackageName();
  }
}
