package io.synod.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.plugin.Settings;
import io.synod.server.ServerSettings;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The memory that clients can occupy. */
class RespMemoryTest {
  private static final int LIMIT = 4 << 20;
  private static final int VALUE = 1_000_000;
  private RespFixture fixture;

  @BeforeEach
  void start() throws IOException {
    fixture = new RespFixture(Settings.DEFAULTS
        .with(ServerSettings.RESP_MAX_MEMORY, (long) LIMIT));
    fixture.connect().ask("SET", "big", "x".repeat(VALUE));
  }

  @AfterEach
  void stop() throws IOException {
    fixture.close();
  }

  private long used() {
    return fixture.server().memory().used();
  }

  /** Sends in the background what the server may not want to take; ends when it is cut. */
  private static void flood(Socket socket, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    CompletableFuture.runAsync(() -> {
      try {
        socket.getOutputStream().write(bytes);
      } catch (IOException e) {
        assertThat(e).isNotNull(); // slowed down or cut
      }
    });
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"GET big", "SET other 1|GET big", "ECHO LARGE", "SET big LARGE GET",
      "MULTI|GET big|GET big|EXEC"})
  void clientsThatDoNotReadUseLimitedMemory(String commands) throws Exception {
    StringBuilder pipeline = new StringBuilder();
    for (String command : commands.replace("LARGE", "y".repeat(VALUE)).split("\\|")) {
      pipeline.append(RespFixture.Raw.encode(command.split(" ")));
    }
    String all = pipeline.toString().repeat(pipeline.length() > VALUE ? 8 : 300);
    List<RespFixture.Raw> greedy = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      greedy.add(fixture.connect());
      flood(greedy.get(i).socket, all);
    }
    long most = 0;
    for (int i = 0; i < 3; i++) {
      assertThat(fixture.connect().ask("STRLEN", "big")).isEqualTo(":" + VALUE);
      most = Math.max(most, used());
    }
    assertThat(most).isLessThan(2 * LIMIT);
    for (RespFixture.Raw one : greedy) {
      one.socket.close();
    }
    Awaitility.await().untilAsserted(() -> assertThat(used()).isZero());
  }

  @Tag("slow")
  @Test
  void incompleteRequestsUseLimitedMemory() throws Exception {
    String half = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1000000\r\n" + "x".repeat(900_000);
    for (int i = 0; i < 7; i++) {
      flood(fixture.connect().socket, half);
    }
    Awaitility.await().until(() -> used() > LIMIT / 2);
    assertThat(fixture.connect().ask("INCR", "n")).as("small ones do not wait").isEqualTo(":1");
    assertThat(fixture.connect().ask("SET", "k", "x".repeat(VALUE))).isEqualTo("+OK");
    assertThat(used()).isLessThan(2 * LIMIT);
  }

  @Tag("slow")
  @Test
  void openTransactionsUseLimitedMemory() throws Exception {
    String half = RespFixture.Raw.encode("MULTI")
        + RespFixture.Raw.encode("SET", "k", "x".repeat(900_000));
    for (int i = 0; i < 7; i++) {
      flood(fixture.connect().socket, half);
    }
    Awaitility.await().until(() -> used() > LIMIT / 2);
    assertThat(fixture.connect().ask("INCR", "n")).as("small ones do not wait").isEqualTo(":1");
    assertThat(fixture.connect().ask("SET", "k", "x".repeat(VALUE))).isEqualTo("+OK");
    assertThat(used()).isLessThan(2 * LIMIT);
  }

  @Test
  void anAnnouncedLengthUsesNoMemory() throws Exception {
    for (int i = 0; i < 50; i++) {
      fixture.connect().send("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$536870912\r\nx");
      fixture.connect().send("*1048576\r\n$1\r\nx");
    }
    assertThat(fixture.connect().ask("PING")).isEqualTo("+PONG");
    assertThat(used()).isLessThan(LIMIT / 2);
  }

  @Test
  void aReplyAboveTheMemoryLimitIsSentAlone() throws Exception {
    try (RespFixture small = new RespFixture(Settings.DEFAULTS
        .with(ServerSettings.RESP_MAX_MEMORY, 1L))) {
      RespFixture.Raw raw = small.connect();
      assertThat(raw.ask("SET", "big", "x".repeat(VALUE))).isEqualTo("+OK");
      assertThat(raw.ask("GET", "big")).hasSize(VALUE + 9);
      String[] many = "MGET big big big big big big big big".split(" ");
      assertThat(raw.ask(many)).hasSizeGreaterThan(2 * LIMIT - VALUE);
    }
  }
}
