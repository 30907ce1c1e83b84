package io.synod.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.api.format.Feature;
import io.synod.api.node.Node;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.codec.KryoCodec;
import io.synod.junit.SynodCluster;
import io.synod.rules.bad.boundary.Leaks;
import io.synod.rules.bad.unmarked.Forgotten;
import io.synod.server.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The boundary between stable and internal types holds, and each rule refuses its sample. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BoundaryTest {
  private List<SourceFile> files;
  private PublishedTypes types;
  private BoundaryRules rules;

  @BeforeAll
  void readTree() throws IOException {
    files = SourceTree.read(SourceTree.root());
    types = PublishedTypes.of(files);
    rules = new BoundaryRules(types);
  }

  @Test
  void theRulesSeeThePublishedModulesOnly() {
    assertThat(types.all()).contains(Node.class, KryoCodec.class, SynodCluster.class)
        .doesNotContain(Main.class);
    assertThat(types.stable()).contains(Node.class, SynodCluster.class)
        .doesNotContain(KryoCodec.class);
  }

  @Test
  void aTypeOfTheApiIsInternalUnlessItIsListed() {
    assertThat(types.all()).contains(Feature.class);
    assertThat(types.stable()).doesNotContain(Feature.class);
  }

  @Test
  void everyPackageIsMarked() {
    assertThat(rules.everyPackageIsMarked()).isEmpty();
    assertThat(rulesFor(Forgotten.class).everyPackageIsMarked()).singleElement().asString()
        .contains("bad.unmarked has public types: write @Internal");
    assertThat(rulesFor(Leaks.class).everyPackageIsMarked()).singleElement().asString()
        .contains("excepts java.lang.String");
  }

  @Test
  void deprecatedTypesAreStable() {
    assertThat(rules.deprecatedTypesAreStable()).isEmpty();
    Class<?> sample = PublishedTypes.load(Leaks.class.getPackageName() + ".OldName");
    assertThat(rulesFor(sample).deprecatedTypesAreStable()).singleElement().asString()
        .contains("adding \"OldName\" to @Internal(exceptDeprecated = ...)");
  }

  @Test
  void stableSignaturesNameStableTypes() {
    assertThat(rules.stableSignaturesNameStableTypes()).isEmpty();
    assertThat(rulesFor(Leaks.class).stableSignaturesNameStableTypes())
        .extracting(found -> found.replaceAll("^[\\w.]+| names .*", ""))
        .containsExactlyInAnyOrder("#field", "#new(io.synod.codec.KryoCodec)", "#result()",
            "#argument(java.util.List)", "#bound()", "#thrown()", "#hidden()", "$Subtype");
  }

  @Test
  void examplesNameStableTypes() {
    assertThat(rules.examplesNameStableTypes(files)).isEmpty();
    assertThat(rules.examplesNameStableTypes(List.of(
        new SourceFile("examples/Import.java", "import io.synod.codec.KryoCodec;"),
        new SourceFile("examples/Star.java", "import io.synod.codec.*; class A { KryoCodec c; }"),
        new SourceFile("examples/Server.java", "class A { io.synod.server.Main main; }"),
        new SourceFile("examples/Own.java", "/* io.synod.codec.KryoCodec */ class A { Keys k; }"),
        new SourceFile("examples/Nested.java", "class A { ChangePlan.SiteLoss loss; }"),
        new SourceFile("docs/block.md", "```java\nnew KryoCodec();\n```"),
        new SourceFile("docs/own.md", "`KryoCodec`\n```java\nrecord Keys(Node n) {}\n```"))))
        .extracting(found -> found.substring(0, found.indexOf(' ')))
        .containsExactlyInAnyOrder("examples/Import.java", "examples/Star.java",
            "examples/Server.java", "examples/Nested.java", "docs/block.md");
  }

  @Test
  void javadocSaysWhatMayGrow() {
    assertThat(BoundaryRules.javadocSaysWhatMayGrow(files)).isEmpty();
    assertThat(BoundaryRules.javadocSaysWhatMayGrow(List.of(
        source("Both", "/** Later releases may\n * add kinds. */\n@MayGrow enum A {}"),
        source("Mark", "/** A kind. */\n@MayGrow enum A {}"),
        source("Bare", "@MayGrow enum A {}"),
        source("Text", "/** Later releases may add components. */\nrecord A() {}"))))
        .extracting(found -> found.replaceAll(".*/(\\w+)\\.java:.*", "$1"))
        .containsExactly("Mark", "Bare", "Text");
  }

  @Test
  void javadocHidesInternalMembers() {
    assertThat(BoundaryRules.javadocHidesInternalMembers(files)).isEmpty();
    assertThat(BoundaryRules.javadocHidesInternalMembers(List.of(
        source("Both", "/** @param x internal: a */ record A(@Internal int x) {\n"
            + "/** @hidden */ @Internal A {} }"),
        source("Mark", "class A { /** Any. */ @Internal int x; }"),
        source("Text", "class A { /** @hidden */ int x; }"))))
        .extracting(found -> found.replaceAll(".*/(\\w+)\\.java:.*", "$1"))
        .containsExactly("Mark", "Text");
  }

  @Test
  void everyJarCanHaveJavadoc() {
    assertThat(BoundaryRules.everyJarCanHaveJavadoc(files)).isEmpty();
    assertThat(BoundaryRules.everyJarCanHaveJavadoc(List.of(
        new SourceFile("new/pom.xml", "<module.name>io.synod.other</module.name>"),
        new SourceFile("unpublished/pom.xml", "")))).singleElement().asString()
        .startsWith("new/pom.xml");
  }

  @Test
  void theFirstPageOfTheJavadocLinksToCurrentStableTypes() throws IOException {
    assertThat(rules.linksLeadToCurrentTypes(firstPage())).isEmpty();
    List<String> wrong = List.of("io.synod.api.node.Gone", "io.synod.codec.KryoCodec",
        "io.synod.codec", "io.synod.abd.AbdReplica", "io.synod.api.membership.ChangePlan.SiteLoss");
    assertThat(wrong).allSatisfy(
        name -> assertThat(rules.linksLeadToCurrentTypes("{@link " + name + "}")).hasSize(1));
  }

  @Test
  void theFirstPageOfTheJavadocHasEachKindOfPlugin() throws IOException {
    assertThat(firstPage()).contains(Stream.of(Plugins.class.getClasses())
        .filter(Plugin.class::isAssignableFrom)
        .map(kind -> "{@link " + kind.getCanonicalName() + "}").toList());
  }

  private static String firstPage() throws IOException {
    return Files.readString(
        SourceTree.root().resolve("libraries/synod/src/main/javadoc/overview.html"));
  }

  @Tag("packages")
  @Test
  void theMainJavadocHasExactlyTheStableTypes() throws IOException {
    Path pages = SourceTree.root().resolve("libraries/synod/target/reports/apidocs");
    assumeTrue(Files.exists(pages), "only 'mvn install -Pall' builds the Javadoc");
    String index = Files.readString(pages.resolve("type-search-index.js"));
    Pattern topLevel = Pattern.compile("\"p\":\"([\\w.]+)\",\"l\":\"(\\w+)\"");

    assertThat(topLevel.matcher(index).results())
        .map(type -> type.group(1) + "." + type.group(2))
        .hasSameElementsAs(types.stable().stream().map(Class::getName).toList());
  }

  private static SourceFile source(String name, String text) {
    return new SourceFile("api/src/main/java/" + name + ".java", text);
  }

  private static BoundaryRules rulesFor(Class<?> sample) {
    return new BoundaryRules(new PublishedTypes(List.of(sample)));
  }
}
