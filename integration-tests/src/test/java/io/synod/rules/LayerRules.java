package io.synod.rules;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.lang.ArchRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which module or package may use which, over the packages below one root. */
final class LayerRules {
  /** From the bottom to the top. The modules and reconfig have one order, as {@link #LAYERS}. */
  private static final List<String> DIRECTORIES = List.of("api", "modules|reconfig", "common",
      "transport-plugins", "storage-plugins", "libraries", "testkit", "apps");
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^import (?:static )?([a-z0-9.]+[A-Z]\\w*)");

  /** Each pure module and the other pure modules it may use, lowest first. */
  static final Map<String, List<String>> LAYERS = layers();

  private final String root;

  LayerRules(String root) {
    this.root = root;
  }

  List<ArchRule> all() {
    List<ArchRule> rules = new ArrayList<>();
    rules.add(apiUsesTheJdkOnly());
    LAYERS.keySet().forEach(layer -> rules.add(layerUsesLowerLayersOnly(layer)));
    return rules;
  }

  ArchRule apiUsesTheJdkOnly() {
    return noClasses()
        .that()
        .resideInAPackage(root + ".api..")
        .should()
        .dependOnClassesThat(not(resideInAnyPackage("java..", "javax.net.ssl..", root + ".api..")))
        .because("code that uses the api must not inherit our choice of libraries")
        .allowEmptyShould(true);
  }

  ArchRule layerUsesLowerLayersOnly(String layer) {
    List<String> allowed = new ArrayList<>();
    allowed.add(root + ".api..");
    allowed.add(root + "." + layer + "..");
    LAYERS.get(layer).forEach(lower -> allowed.add(root + "." + lower + ".."));
    return noClasses()
        .that()
        .resideInAPackage(root + "." + layer + "..")
        .should()
        .dependOnClassesThat(
            resideInAPackage(root + "..")
                .and(not(resideInAnyPackage(allowed.toArray(String[]::new)))))
        .because(layer + " may use the api and " + LAYERS.get(layer) + " only")
        .allowEmptyShould(true);
  }

  /**
   * A rule for this package and each one below it: its sub-packages form no cycle. The classes of
   * the parent itself do not count, because stable types cannot move down.
   */
  Stream<ArchRule> siblingsFormNoCycle(JavaPackage top) {
    return Stream.concat(Stream.of(top), top.getSubpackagesInTree().stream())
        .filter(parent -> parent.getSubpackages().size() > 1).map(JavaPackage::getName)
        .filter(parent -> !parent.equals(root + ".api")) // all stable, so its cycles must stay
        .sorted().map(this::noCycleBelow);
  }

  private ArchRule noCycleBelow(String parent) {
    String simulator = root + ".testkit.simulator.";
    return slices().matching(parent + ".(*)..").should().beFreeOfCycles()
        // This stable type draws the diagram of a failure, and a diagram repeats the run.
        .ignoreDependency(name(simulator + "SimulatedCluster"),
            resideInAPackage(root + ".testkit.diagram"));
  }

  /** The main classes that are on a cycle of imports, or between two cycles. */
  static Set<String> inImportCycles(List<SourceFile> files) {
    Map<String, List<String>> imports = new TreeMap<>();
    files.stream().filter(SourceFile::isMainJava)
        .forEach(file -> imports.put(classOf(file), importsOf(file)));
    int before;
    do {
      before = imports.size();
      imports.values().removeIf(used -> used.stream().noneMatch(imports::containsKey));
      imports.keySet().retainAll(
          imports.values().stream().flatMap(List::stream).collect(Collectors.toSet()));
    } while (imports.size() < before);
    return imports.keySet();
  }

  /** The imports of main code from a directory above its own. */
  static List<String> upwardImports(List<SourceFile> files) {
    List<SourceFile> main = files.stream().filter(SourceFile::isMainJava).toList();
    Map<String, Integer> heights = new TreeMap<>();
    main.forEach(file -> heights.put(classOf(file), heightOf(file)));
    return main.stream().flatMap(file -> importsOf(file).stream()
        .filter(used -> heights.getOrDefault(used, 0) > heightOf(file))
        .map(used -> file.path() + ": " + used)).toList();
  }

  private static int heightOf(SourceFile file) {
    return (int) DIRECTORIES.stream()
        .takeWhile(names -> !file.path().matches("(" + names + ")/.*")).count();
  }

  private static String classOf(SourceFile file) {
    return file.packageName() + "." + file.name().replace(".java", "");
  }

  private static List<String> importsOf(SourceFile file) {
    return IMPORT.matcher(file.text()).results().map(found -> found.group(1))
        .filter(other -> !other.equals(classOf(file))).toList();
  }

  /** The packages of main code whose description does not say what they may use. */
  static List<String> withoutMayUse(List<SourceFile> files) {
    return files.stream()
        .filter(file -> file.isMainJava() && file.name().equals("package-info.java"))
        .filter(file -> !file.text().contains("\n * <p>May use ")).map(SourceFile::path).toList();
  }

  private static Map<String, List<String>> layers() {
    Map<String, List<String>> layers = new LinkedHashMap<>();
    layers.put("quorum", List.of());
    layers.put("peers", List.of());
    layers.put("legacy", List.of());
    layers.put("host.journal", List.of());
    layers.put("register", List.of("quorum", "peers"));
    layers.put("passive", List.of("peers", "register"));
    layers.put("consensus", List.of("quorum", "peers", "register"));
    layers.put("broadcast", List.of("quorum", "peers", "register", "consensus"));
    layers.put("replication", List.of("peers", "legacy"));
    // Beside the others: they know a leader, or a shared memory, through the api only.
    layers.put("election", List.of("quorum", "peers"));
    layers.put("abd", List.of("quorum", "peers"));
    // The papers' own algorithms, to be read: they use nothing, and nothing uses them.
    layers.put("figures", List.of());
    layers.put("reconfig", List.of("quorum", "peers"));
    // Above them: it connects the layers of one node.
    layers.put("node", List.of("peers", "replication", "reconfig"));
    layers.put("host", List.of("peers", "reconfig", "node"));
    return Collections.unmodifiableMap(layers);
  }
}
