package io.synod.tools.play;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.tools.browser.Browser;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The playground in a real browser, with real nodes. */
@EnabledIf("browserIsThere")
@Tag("slow")
class PlaygroundTest {
  @TempDir static Path directory;
  private static Playground playground;
  private static Browser browser;
  private static URI page;

  static boolean browserIsThere() {
    return Browser.program().isPresent();
  }

  @BeforeAll
  static void start() throws Exception {
    playground = new Playground(3, directory);
    page = URI.create("http://127.0.0.1:" + playground.start("multi-paxos", 0) + "/");
    browser = new Browser(Files.createDirectory(directory.resolve("profile")));
  }

  @AfterAll
  static void close() throws Exception {
    browser.close();
    playground.close();
  }

  @BeforeEach
  void open() throws Exception {
    browser.size(1440, 1000);
    browser.open(page);
    shows("#health", " leads");
  }

  /** A new cluster gets the same load as the one before. */
  private void stopClients() throws Exception {
    browser.click("button[value=off]");
    await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertThat(browser.evaluate(
        "document.querySelector('button[value=off]').ariaPressed")).isEqualTo("true"));
  }

  private void newCluster(String variant) throws Exception {
    browser.evaluate("document.getElementById('variant').value = '" + variant + "'");
    browser.click("#open");
    shows("#latest", "leads: it proposes values");
  }

  private void shows(String selector, String text) {
    await().atMost(Duration.ofSeconds(60)).untilAsserted(
        () -> assertThat(text(selector)).contains(text));
  }

  private String text(String selector) throws Exception {
    return browser.evaluate("Array.from(document.querySelectorAll('" + selector
        + "')).map(each => each.innerText ?? each.textContent).join('\\n')");
  }

  private void act(String what, String node) throws Exception {
    browser.click("[data-what=" + what + "][data-which=" + node + "]");
  }

  /** Clicks on the button of the guide when it begins with this text, and returns the rest. */
  private String follow(String text) throws Exception {
    String found = await().atMost(Duration.ofSeconds(60))
        .until(() -> text("#go"), label -> label.startsWith(text));
    browser.click("#go");
    return found.substring(text.length());
  }

  @Test
  void theTourShowsWhyAChosenValueSurvivesTheLeader() throws Exception {
    stopClients();
    newCluster("multi-paxos");
    follow("Write a number");
    shows("#latest", "1 is chosen (★), because a majority has it on disk");
    follow("Next step");
    follow("Cut off");
    follow("Write a number");
    shows("#latest", "2 is chosen");
    follow("Next step");
    String first = follow("Crash ");
    shows("#latest", "not a majority, so nothing can be chosen");
    follow("Next step");
    follow("Connect");
    shows("#latest", "2 stays chosen");
    follow("Next step");
    shows("#task", "Two majorities always have a node in common");

    follow("Next step");
    follow("Write a number");
    follow("Start " + first);
    shows("#latest", first + " runs again. It has read its promises and votes from its disk");
    follow("Next step");
    String second = follow("Cut off ").substring(0, 2);
    follow("Write a number");
    shows("#latest", "5 is chosen");
    assertThat(text("#log-" + second + " span:nth-child(4)")).isEqualTo("4");
    follow("Connect " + second);
    shows("#latest", "4 is chosen");
    assertThat(text("#log-" + second + " span:nth-child(4)")).isEqualTo("5");
    shows("#task", "No, not for the same place");
    follow("End the guide");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void theGuideBeginsWhenNoOtherClientsWrite() throws Exception {
    browser.click("button[value=slow]");
    newCluster("multi-paxos");
    follow("Stop the clients first");
    follow("Write a number");
    follow("Next step");
  }

  @Test
  void clientsWaitWhileNoMajorityRuns() throws Exception {
    newCluster("multi-paxos");
    browser.click("button[value=slow]");
    shows("#chosen .chosen", "★");
    act("kill", "n1");
    shows("#latest", "n1 ");
    act("kill", "n2");
    shows("#health", "Clients have been waiting");
    act("start", "n1");
    shows("#health", "the clients get answers");
  }

  @Test
  void linksAndDisksCanFailAndMembersAndVariantsCanChange() throws Exception {
    newCluster("multi-paxos");
    browser.click("button[value=fast]");
    act("cut", "n1");
    shows("#logs", "cut off");
    act("connect", "n1");
    act("slow", "n1");
    shows("#latest", "takes a second now");
    browser.open(URI.create(browser.evaluate("document.getElementById('dashboard').href")));
    shows("#health", "The disk of n1 is slow; the service goes on");
    shows("#events", "n1: its disk is slow");
    browser.open(page);
    shows("#health", " leads");
    act("fast", "n1");
    act("replace", "n1");
    // The new leader may be told of later.
    shows("#latest, #earlier", "n4 started empty, copied the state and replaced n1");
    shows("#logs h3", "n4");

    newCluster("disk-paxos");
    shows("#logs h3", "a disk that votes");
    shows("#chosen .chosen", "★");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void aMessageOfASimulatedRunCanBeLost() throws Exception {
    browser.click("#steps");
    shows("#about", "You can lose, delay or repeat each message");
    browser.click(".message.vote text");
    shows("#now", "2a from n1");
    browser.click("#change button[value=lose]");
    shows("#now", "is lost");
    browser.click("#change button");
    await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertThat(text("#now"))
        .contains("2a from n1").doesNotContain("is lost"));
    browser.click("#change button[value=crash]");
    shows("#body", "crashes");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void aFailingRunCanBeChangedAndGoesOn() throws Exception {
    browser.open(page.resolve("/steps?seed=1&sabotage=deliver-twice"));
    shows("#violation", "TotalOrder is violated");
    String before = text("#about");
    browser.click(".message.vote text");
    // A message that was sent before the picture begins, or to its own node, cannot be changed.
    for (int step = 0; step < 50 && !text("#change").contains("Lose it"); step++) {
      browser.press("ArrowRight");
    }
    browser.click("#change button[value=lose]");
    shows("#now", "is lost");
    assertThat(text("#title")).isEqualTo("multi-paxos, seed 1");
    assertThat(text("#about").split(" to ")[0]).isEqualTo(before.split(" to ")[0]);
  }

  @Test
  void thePageFitsOnAPhone() throws Exception {
    browser.size(390, 844);
    shows("#logs h3", "n3");
    assertThat(browser.evaluate("String(document.documentElement.scrollWidth)")).isEqualTo("390");
  }

  /** The checks are those of the admin port. */
  @Test
  void pagesOfOtherSitesCannotControlTheCluster() throws Exception {
    HttpRequest foreign = HttpRequest.newBuilder(page.resolve("/do"))
        .header("Content-Type", "application/json").header("Origin", "http://other.example")
        .POST(HttpRequest.BodyPublishers.ofString("{\"what\":\"kill\",\"which\":\"n1\"}"))
        .build();
    assertThat(HttpClient.newHttpClient().send(foreign, HttpResponse.BodyHandlers.ofString())
        .statusCode()).isEqualTo(403);
  }
}
