package io.synod.tools.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.diagram.Diagram;
import io.synod.testkit.diagram.DiagramRange;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.Variants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The page works in a real browser. */
@EnabledIf("browserIsThere")
@Tag("slow")
class DiagramPageTest {
  @TempDir static Path directory;
  private static Path page;
  private static Browser browser;

  static boolean browserIsThere() {
    return Browser.program().isPresent();
  }

  @BeforeAll
  static void draw() throws Exception {
    page = draw("multi-paxos");
    browser = new Browser(Files.createDirectory(directory.resolve("profile")));
  }

  private static Path draw(String variant) throws IOException {
    Path file = directory.resolve(variant + ".html");
    Diagram.of(Simulation.of(new Variants().named(variant)).seed(4).nodes(3).seconds(0.1)
        .load(1, 20).faults(EnumSet.noneOf(FaultKind.class)),
        new DiagramRange(0, 100_000_000, 60, false)).write(file);
    return file;
  }

  @AfterAll
  static void close() throws InterruptedException {
    browser.close();
  }

  @BeforeEach
  void open() throws Exception {
    browser.size(1440, 1000);
    browser.open(page.toUri());
  }

  private static String text(String selector) throws Exception {
    return browser.evaluate("document.querySelector('" + selector + "').innerText");
  }

  private static int count(String selector) throws Exception {
    return Integer.parseInt(
        browser.evaluate("String(document.querySelectorAll('" + selector + "').length)"));
  }

  @Test
  void arrowKeysAndButtonsStepForwardsAndBackwards() throws Exception {
    browser.press("ArrowRight");
    browser.press("ArrowRight");
    String second = text("#steps");
    assertThat(text("#count")).startsWith("step 2 of ");
    browser.click("#next");
    assertThat(text("#count")).startsWith("step 3 of ");
    browser.click("#back");
    assertThat(text("#steps")).isEqualTo(second);
    browser.press("Escape");
    assertThat(text("#state")).isEmpty();
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void aClickOnAVoteShowsTheAcceptorsTheChosenValueAndTheLineOfTheFigure() throws Exception {
    browser.click(".message.vote text");
    assertThat(text("#now")).contains("2a from n1");
    assertThat(text("#state")).contains("promise", "(1,n1,0)", "vote 1", "A");
    assertThat(text("#figure")).contains("Figure 5");
    assertThat(text("#figure mark")).contains("write = request.k()");
    browser.press("End");
    assertThat(text("#state .chosen")).startsWith("★ ");
  }

  @Test
  void aMessageToADiskShowsTheAlgorithmForDisks() throws Exception {
    browser.open(draw("disk-paxos").toUri());
    for (int step = 0; step < count(".message") && !text("#now").contains("2a from"); step++) {
      browser.press("ArrowRight");
    }
    assertThat(text("#now")).containsPattern("2a from n\\d to d\\d");
    assertThat(text("#figure")).contains("Figure 18");
    assertThat(text("#figure mark")).contains("writeAndReadBlocks");
  }

  @Test
  void otherMessagesAreShownOnRequest() throws Exception {
    assertThat(count(".message.other")).isZero();
    browser.click("#groups label:last-child");
    assertThat(count(".message.other")).isPositive();
    browser.click("#groups label:last-child");
    assertThat(count(".message.other")).isZero();
  }

  @Test
  void thePageFitsOnAPhone() throws Exception {
    browser.size(390, 844);
    browser.open(page.toUri());
    browser.press("End");
    assertThat(browser.evaluate("String(document.documentElement.scrollWidth)")).isEqualTo("390");
  }
}
