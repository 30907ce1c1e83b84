package io.synod.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.integration.packaging.PublishedArtifacts;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A reader takes all files and commands from the tutorial, and sees the output that it shows. */
@Tag("projects")
class TutorialPageTest extends PageTest {
  /** The shell can give a free port only for a number that is written out. */
  private static final String[] FREE_HTTP_PORTS = {"837\\$\\{1#n}",
      Matcher.quoteReplacement("$(echo 8371 8372 8373 8374 | cut -d' ' -f${1#n})")};

  @Test
  void eachStepPrintsWhatThePageShows() throws IOException {
    List<String> project = Section.TUTORIAL_PROJECT.commands();
    PublishedArtifacts artifacts = new PublishedArtifacts(directory);
    shell.use(artifacts);
    artifacts.keepOnly(shell.planBuild(project.get(0)));
    shell.run("mkdir sources && mv synod sources && cd sources");
    shell.run(project.subList(1, project.size()));
    shell.write("pom.xml", Section.TUTORIAL_PROJECT.code("xml"));
    saveClass("Inventory", "## 2. Write the state");
    saveClass("ShopNode", "## 3. Write the node");
    shell.write("shop.properties", Section.TUTORIAL_NODES.code("properties"));
    expect(Section.TUTORIAL_NODES, Section.TUTORIAL_NODES.commands(FREE_HTTP_PORTS));
    saveClass("ShopClient", Section.TUTORIAL_CLIENT.heading);
    expect(Section.TUTORIAL_CLIENT, Section.TUTORIAL_CLIENT.commands());
    expect(Section.TUTORIAL_FAILOVER, Section.TUTORIAL_FAILOVER.commands());
    expect(Section.TUTORIAL_REPLACE, Section.TUTORIAL_REPLACE.commands());
    expect(Section.TUTORIAL_STORAGE, Section.TUTORIAL_STORAGE.commands());
    shell.write("master.properties", Section.TUTORIAL_VERTICAL.code("properties"));
    expect(Section.TUTORIAL_VERTICAL, Section.TUTORIAL_VERTICAL.commands());
    expect(Section.TUTORIAL_SURVIVOR, Section.TUTORIAL_SURVIVOR.commands());
    String acceptors = "curl -s $(port n2)/status | grep -o 'role.:.acceptor' | echo $(wc -l) vote";
    assertThat(shell.run(acceptors)).contains("1 vote");
    assertThat(shell.run("curl -s $(port n2)/")).contains("dashboard.js");
    shell.runUntil("curl -s $(port n2)/metrics", "synod_leading 1.0");
    shell.run("start n3; start n4");
    shell.runUntil(acceptors, "3 vote");
    shell.run(Section.TUTORIAL_END.commands());
    theShopSurvivesALostMajority();
  }

  /** n1 has been down since step 6, so it still has the files of the default variant. */
  private void theShopSurvivesALostMajority() {
    shell.write("shop.properties", Section.TUTORIAL_NODES.code("properties"));
    String printed = shell.run(
        Section.LOST_MAJORITY.commands("n3-2$", "$0; test \\$? = 1", "n3", "n1"));
    List<String> keys =
        printed.lines().filter(line -> line.matches(" *synod\\.\\S+ = .*")).toList();
    shell.write("n1.properties", Stream.concat(
        Stream.of("synod.node = n1", "synod.admin.listen = 127.0.0.1:8371"), keys.stream())
        .distinct().toList());
    shell.run(List.of("start n1; ready n1",
        "sed -i 's/\"shop\"/\"shop-2\"/' src/main/java/ShopClient.java",
        "javac -cp \"$CP\" -d target/classes src/main/java/ShopClient.java"));
    assertThat(shell.run("shop stock bolt")).contains("bolt: 9 in stock");
  }

  private void saveClass(String name, String heading) {
    shell.write("src/main/java/" + name + ".java",
        DocumentedCommands.below("docs/tutorial.md", heading, "java"));
  }

  private void expect(Section step, List<String> commands) {
    assertThat(shell.run(commands).lines()).as(step.heading).containsSubsequence(step.code("text"));
  }
}
