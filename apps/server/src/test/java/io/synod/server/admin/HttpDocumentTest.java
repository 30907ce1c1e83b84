package io.synod.server.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.admin.AdminServer;
import io.synod.admin.ChangeRequest;
import io.synod.admin.ServerMetrics;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.client.AdminClient;
import io.synod.server.FakeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The parts of docs/http.md that are not generated agree with what the port answers. */
class HttpDocumentTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Pattern NAME = Pattern.compile("`(\\w+)`");
  private static final Pattern CODE = Pattern.compile("\\d{3}");
  private static final Pattern CODE_IN_SOURCE = Pattern.compile("HttpResponseStatus\\.([A-Z_]+)");

  private final FakeNode node = new FakeNode();
  private final AdminServer server = new AdminServer(node, new ServerMetrics(), Settings.DEFAULTS);
  private AdminClient client;
  private String page;

  @BeforeEach
  void start() throws IOException {
    page = Files.readString(Path.of("../../docs/http.md"));
    client = AdminClient.of("127.0.0.1:" + server.start(new PeerAddress("127.0.0.1", 0)));
  }

  @AfterEach
  void stop() {
    server.close();
    node.close();
  }

  @Test
  void thePortHasNoPathThatThePageLacks() {
    assertThat(listAfter("known paths: ", catchThrowable(() -> client.get("/none", TIMEOUT))))
        .filteredOn(path -> !path.matches(".*\\.(html|css|js)")) // the files of the dashboard
        .isNotEmpty().allSatisfy(path -> assertThat(page).contains(" " + path + "` |"));
  }

  @Test
  void allFieldsOfTheStatusAndNoOthers() {
    JsonNode status = client.get("/status", TIMEOUT);
    assertThat(firstColumn("| field |", NAME))
        .containsExactlyInAnyOrderElementsOf(status::fieldNames);
    assertThat(firstColumn("| field of a member |", NAME))
        .containsExactlyInAnyOrderElementsOf(status.path("members").path(0)::fieldNames);
  }

  @Test
  void allLimits() {
    assertThat((Iterable<String>) client.get("/limits", TIMEOUT)::fieldNames).isNotEmpty()
        .allSatisfy(limit -> assertThat(page).contains("`" + limit + "`"));
  }

  @Test
  void allKindsOfChangesWithTheirFields() {
    assertThat(firstColumn("| kind |", NAME))
        .containsExactlyInAnyOrderElementsOf(listAfter("known: ", refusalOf("none")));
    for (String[] row : rows("| kind |")) {
      assertThat(all(NAME, row[2])).containsExactlyInAnyOrderElementsOf(
          listAfter("has kind, expectedEra, ", refusalOf(all(NAME, row[1]).get(0))));
    }
  }

  @Test
  void allCodesThatTheServerSendsAndNoOthers() throws IOException, ReflectiveOperationException {
    Set<String> sent = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of("../../libraries/admin-port/src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        for (String name : all(CODE_IN_SOURCE, Files.readString(file))) {
          sent.add("" + ((HttpResponseStatus) HttpResponseStatus.class.getField(name).get(null))
              .code());
        }
      }
    }
    assertThat(firstColumn("| code |", CODE)).containsExactlyInAnyOrderElementsOf(sent);
  }

  private static Throwable refusalOf(String kind) {
    return catchThrowable(() ->
        ChangeRequest.parse(("{\"kind\":\"" + kind + "\",\"none\":0}").getBytes(UTF_8)));
  }

  /** What a refusal names as the alternatives. */
  private static List<String> listAfter(String words, Throwable refusal) {
    assertThat(refusal).hasMessageContaining(words);
    return List.of(refusal.getMessage().split(words)[1].split(", "));
  }

  private List<String[]> rows(String header) {
    return page.lines().dropWhile(line -> !line.startsWith(header)).skip(2)
        .takeWhile(line -> line.startsWith("|")).map(line -> line.split("\\|")).toList();
  }

  private List<String> firstColumn(String header, Pattern pattern) {
    List<String> found = new ArrayList<>();
    rows(header).forEach(row -> found.addAll(all(pattern, row[1])));
    return found;
  }

  private static List<String> all(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(match.groupCount())).toList();
  }
}
