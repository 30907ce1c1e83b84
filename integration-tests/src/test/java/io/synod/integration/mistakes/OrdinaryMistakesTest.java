package io.synod.integration.mistakes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.integration.harness.ChildProcess;
import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.cluster.ServerProcess;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** With default settings and a JVM for each member, no {@link Mistake} diverges in silence. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OrdinaryMistakesTest {
  private static final String RESULTS = "(?s).*the results of .*differ.*";
  private static final String STATES = "(?s).*the states of the replicas differ.*";
  private static final List<String> USUAL =
      List.of("-Duser.language=en", "-Duser.timezone=UTC", "-Dfile.encoding=UTF-8");
  /** JVMs that do the same can draw the same identity hashes, so this one counts them. */
  private static final List<String> FOREIGN =
      List.of("-Duser.language=tr", "-Duser.timezone=Asia/Istanbul", "-Dfile.encoding=ISO-8859-1",
          "-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=3");
  private static final List<Integer> ALL = List.of(1, 2, 3);
  /** The foreign JVM, which also gets the queries. */
  private static final int ODD = 3;

  private final List<Integer> ports = FreePorts.find(ALL.size());
  private final List<ServerProcess> processes = new ArrayList<>();

  @BeforeAll
  void makeAllMistakes(@TempDir Path directory) {
    String hosts = members();
    String nodes = members();
    for (int member : ALL) {
      List<String> command = new ArrayList<>(ServerProcess.program(
          System.getProperty("java.class.path"), ShopProcess.class.getName(), "n" + member, hosts,
          nodes, ports.get(member - 1).toString()));
      command.addAll(command.indexOf("-cp"), member == ODD ? FOREIGN : USUAL);
      processes.add(ServerProcess.start(directory, command, Map.of()));
    }
    for (Mistake mistake : Mistake.values()) {
      expect(1, mistake, "create", "(?!" + ShopProcess.FAILED + ").*");
    }
    for (Mistake mistake : Mistake.values()) {
      ALL.forEach(member -> expect(member, mistake, "ready", "true"));
      expect(ODD, mistake, "look", "(Answer|Failed).*");
      expect(1, mistake, "make", "Applied.*|Rejected.*STATE_MACHINE.*");
    }
  }

  @AfterAll
  void stop() {
    processes.forEach(ServerProcess::kill);
    processes.forEach(ServerProcess::close);
    processes.forEach(one -> assertThat(one.err()).doesNotContain(ChildProcess.UNCAUGHT));
  }

  @Order(1)
  @ParameterizedTest
  @EnumSource
  void isHarmlessRefusedOrReported(Mistake mistake) {
    switch (mistake.fate()) {
      case HARMLESS -> expectAgreement(mistake);
      case REFUSED -> {
        expect(ODD, mistake, "look", "Failed.*table.*");
        expectAgreement(mistake);
      }
      case RESULTS_REPORTED -> expectWarning(mistake, RESULTS);
      case STATES_REPORTED -> expectWarning(mistake, STATES);
      case RESULTS_AND_STATES_REPORTED -> {
        expectWarning(mistake, RESULTS);
        expectWarning(mistake, STATES);
      }
    }
    ALL.forEach(member -> expect(member, mistake, "ready", "true"));
  }

  @Order(2)
  @ParameterizedTest
  @EnumSource(names = {"LOCALE", "CHANGE_IN_A_QUERY", "CLOCK"})
  void rebuildingEndsTheDifference(Mistake mistake) {
    expectWarning(mistake, STATES);
    for (int member : mistake == Mistake.CLOCK ? List.of(2, ODD) : List.of(ODD)) {
      expect(member, mistake, "rebuild", "(?!" + ShopProcess.FAILED + ").*");
    }
    expectAgreement(mistake);
  }

  private void expectWarning(Mistake mistake, String pattern) {
    ALL.forEach(member -> expect(member, mistake, "warning", pattern));
  }

  private void expectAgreement(Mistake mistake) {
    expect(1, mistake, "verify", "EQUAL");
    expectWarning(mistake, "(?s)(?!.*differ).*");
  }

  private void expect(int member, Mistake mistake, String verb, String pattern) {
    URI request = URI.create(
        "http://" + FreePorts.HOST + ":" + ports.get(member - 1) + "/" + mistake + "/" + verb);
    await().atMost(ChildProcess.TIMEOUT).pollDelay(Duration.ZERO)
        .ignoreException(ConnectException.class).untilAsserted(() -> {
          try (InputStream answer = request.toURL().openStream()) {
            assertThat(new String(answer.readAllBytes(), StandardCharsets.UTF_8))
                .as("%s of %s at n%d", verb, mistake, member).matches(pattern);
          }
        });
  }

  private static String members() {
    return ALL.stream().map(member -> "n" + member + "@" + FreePorts.HOST + ":" + FreePorts.one())
        .collect(Collectors.joining(","));
  }
}
