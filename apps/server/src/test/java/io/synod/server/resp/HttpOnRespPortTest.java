package io.synod.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a web page can make a browser send to the port. */
class HttpOnRespPortTest {
  private static final String HEADERS = "Host: 127.0.0.1:6371\r\nUser-Agent: Mozilla/5.0\r\n"
      + "Accept: */*\r\nContent-Type: text/plain;charset=UTF-8\r\n\r\n";
  private static final String COMMANDS = "SET pwned 1\r\n*1\r\n$8\r\nFLUSHALL\r\nSET pwned 2\r\n";
  private RespFixture fixture;

  @BeforeEach
  void start() throws IOException {
    fixture = new RespFixture();
  }

  @AfterEach
  void stop() throws IOException {
    fixture.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST / HTTP/1.1", "GET / HTTP/1.1", "GET /SET/pwned HTTP/1.0",
      "PUT /x HTTP/1.1", "OPTIONS / HTTP/1.1", "OPTIONS * HTTP/1.1", "DELETE /x HTTP/1.1",
      "HEAD / HTTP/1.1", "PATCH / HTTP/1.1", "CONNECT 127.0.0.1:6371 HTTP/1.1",
      "PRI * HTTP/2.0", "post / http/1.1", "DEL /precious HTTP/1.1", "SET /pwned HTTP/1.1",
      "FLUSHALL / HTTP/1.1", "MULTI / HTTP/1.1", "QUIT / HTTP/1.1", "*1 / HTTP/1.1",
      "GET /'quoted HTTP/1.1", "POST /", "Host: 127.0.0.1:6371", "\u0016\u0003\u0001\u0002\u0000",
      "GET /chat HTTP/1.1\r\nUpgrade: websocket\r\nConnection: Upgrade"})
  void noCommandInAnHttpRequestIsExecuted(String first) throws IOException {
    assertThat(closedAfter(first + "\r\n" + HEADERS + COMMANDS)).startsWith("-ERR Protocol error");
    assertThat(closedAfter(COMMANDS + first + "\r\n" + HEADERS + COMMANDS))
        .as("also not what stands before it").startsWith("-ERR Protocol error");
    assertThat(fixture.node.applied()).isZero();
    assertThat(fixture.connect().ask("PING")).isEqualTo("+PONG");
  }

  /** The last line before the end. */
  private String closedAfter(String bytes) throws IOException {
    RespFixture.Raw browser = fixture.connect();
    browser.send(bytes);
    String last = null;
    for (String line = browser.line(); line != null; line = browser.line()) {
      last = line;
    }
    return last;
  }

  @Test
  void commandsTypedByAPersonStillWork() throws IOException {
    RespFixture.Raw person = fixture.connect();
    assertThat(person.send("set url http://host:80/\r\n").line()).isEqualTo("+OK");
    assertThat(person.send("  get url\r\n").reply()).isEqualTo("$15 http://host:80/");
    assertThat(person.ask("SET", "Host:", "POST / HTTP/1.1")).isEqualTo("+OK");
  }
}
