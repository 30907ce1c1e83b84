package io.synod.integration.packaging;

import io.synod.integration.harness.Examples;
import io.synod.tools.cluster.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The artifacts that this build has created, in a Maven repository of the test's own. Other
 * libraries come from the repository that the build uses.
 */
public final class PublishedArtifacts {
  private static final Pattern IDENTITY = Pattern.compile(
      "(?:</parent>|</modelVersion>)\\s*(?:<groupId>io.synod</groupId>\\s*)?"
          + "<artifactId>(synod[\\w-]*)</artifactId>");
  private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");
  private static final Pattern VERSION = Pattern.compile("<version>([^<]+)</version>");
  private static final Pattern RESOLVER = Pattern.compile(
      "<artifactId>maven-dependency-plugin</artifactId><version>([^<]+)</version>");
  /** Maven may download descriptions of libraries. */
  private static final long MAX_MINUTES = 5;
  private static final String PROJECT = """
      <project xmlns="http://maven.apache.org/POM/4.0.0">
        <modelVersion>4.0.0</modelVersion>
        <groupId>com.example</groupId><artifactId>consumer</artifactId><version>1</version>
        <dependencyManagement><dependencies>%s</dependencies></dependencyManagement>
        <dependencies>%s</dependencies>
      </project>
      """;

  private final Path directory;
  private final Path repository;
  private final Map<String, Path> modules = new TreeMap<>();
  private final String version;
  private final String resolver;

  public PublishedArtifacts(Path directory) throws IOException {
    Examples.assumeJars();
    this.directory = directory;
    this.repository = directory.resolve("repository");
    Path root = Examples.root();
    String parent = Files.readString(root.resolve("pom.xml"));
    version = first(VERSION, parent);
    resolver = "org.apache.maven.plugins:maven-dependency-plugin:" + first(RESOLVER, parent);
    share(libraries(), repository, List.of("io", "synod"));
    install(root.resolve("pom.xml"));
    Matcher module = MODULE.matcher(parent);
    while (module.find()) {
      install(root.resolve(module.group(1)).resolve("pom.xml"));
    }
  }

  /** The Maven repository. */
  public Path repository() {
    return repository;
  }

  /** Removes all other artifacts of Synod, as if only these had been installed. */
  public void keepOnly(List<String> names) throws IOException {
    try (Stream<Path> all = Files.list(repository.resolve("io/synod"))) {
      for (Path artifact : all.toList()) {
        if (!names.contains(artifact.getFileName().toString())) {
          Directories.delete(artifact);
        }
      }
    }
    modules.keySet().retainAll(names);
  }

  /** The names of all published artifacts with a jar, and their modules. */
  Map<String, Path> modules() {
    return modules;
  }

  Path jar(String name) {
    return modules.get(name).resolve("target").resolve(name + "-" + version + ".jar");
  }

  /** The class path of a project that has these dependencies, as Maven resolves it. */
  List<Path> classPath(String... artifacts) throws IOException, InterruptedException {
    return classPath(List.of(), artifacts);
  }

  /**
   * The same for a project that also imports other lists of versions.
   *
   * @param boms each as {@code group:artifact:version}
   * @param artifacts each as {@code group:artifact[:version]}, or the name of one of Synod
   */
  List<Path> classPath(List<String> boms, String... artifacts)
      throws IOException, InterruptedException {
    String imports = Stream.concat(boms.stream(), Stream.of("io.synod:synod-bom:" + version))
        .map(bom -> bom.replaceAll("(.*):(.*):(.*)", "<dependency><groupId>$1</groupId>"
            + "<artifactId>$2</artifactId><version>$3</version>"
            + "<type>pom</type><scope>import</scope></dependency>")).collect(Collectors.joining());
    String dependencies = Stream.of(artifacts)
        .map(name -> name.contains(":") ? name : "io.synod:" + name)
        .map(name -> name.split(":", -1))
        .map(parts -> "<dependency><groupId>" + parts[0] + "</groupId><artifactId>" + parts[1]
            + "</artifactId>" + (parts.length > 2 ? "<version>" + parts[2] + "</version>" : "")
            + "</dependency>").collect(Collectors.joining());
    Path project = Files.createTempDirectory(directory, "consumer");
    Files.writeString(project.resolve("pom.xml"), PROJECT.formatted(imports, dependencies));
    Path log = project.resolve("log");
    Process maven = new ProcessBuilder("env", "JAVA_TOOL_OPTIONS=" + ThisBuild.SHORT_LIVED,
        "mvn", "-B", "-ntp", "-Dmaven.repo.local=" + repository,
        resolver + ":build-classpath", "-Dmdep.outputFile=classpath", "-DincludeScope=runtime")
        .directory(project.toFile()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    if (!maven.waitFor(MAX_MINUTES, TimeUnit.MINUTES)
        || maven.exitValue() != 0) {
      maven.destroyForcibly();
      throw new AssertionError("Maven cannot resolve the project: " + Files.readString(log));
    }
    return Stream.of(Files.readString(project.resolve("classpath")).strip().split(":"))
        .map(Path::of).toList();
  }

  private void install(Path pom) throws IOException {
    String text = Files.readString(pom);
    Matcher identity = IDENTITY.matcher(text);
    if (!identity.find() || text.contains("<maven.install.skip>true")) {
      return;
    }
    String name = identity.group(1);
    Path home = Files.createDirectories(
        repository.resolve("io/synod").resolve(name).resolve(version));
    Files.copy(published(pom), home.resolve(name + "-" + version + ".pom"));
    if (!text.contains("<packaging>pom</packaging>")) {
      modules.put(name, pom.getParent());
      Files.copy(jar(name), home.resolve(jar(name).getFileName()));
    }
  }

  /** The build replaces the file of a module that it merges others into, and that of the BOM. */
  private static Path published(Path pom) {
    return Stream.of("dependency-reduced-pom.xml", ".flattened-pom.xml").map(pom::resolveSibling)
        .filter(Files::exists).findFirst().orElse(pom);
  }

  /** Links all files except those below one path, and creates its directories. */
  private static void share(Path from, Path to, List<String> except) throws IOException {
    Files.createDirectories(to);
    if (except.isEmpty()) {
      return;
    }
    List<Path> entries = new ArrayList<>();
    try (var all = Files.newDirectoryStream(from)) {
      all.forEach(entries::add);
    }
    entries.sort(Comparator.naturalOrder());
    for (Path entry : entries) {
      String name = entry.getFileName().toString();
      if (name.equals(except.get(0))) {
        share(entry, to.resolve(name), except.subList(1, except.size()));
      } else {
        Files.createSymbolicLink(to.resolve(name), entry);
      }
    }
  }

  /** The repository that the class path of this test comes from. */
  private static Path libraries() {
    for (String entry : System.getProperty("java.class.path").split(":")) {
      int end = entry.indexOf("/org/junit/jupiter/");
      if (end > 0) {
        return Path.of(entry.substring(0, end));
      }
    }
    throw new UncheckedIOException(new IOException("JUnit is not in a Maven repository"));
  }

  private static String first(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    if (!matcher.find()) {
      throw new IllegalStateException("not found: " + pattern);
    }
    return matcher.group(1);
  }
}
