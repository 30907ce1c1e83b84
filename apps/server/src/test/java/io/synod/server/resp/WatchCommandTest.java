package io.synod.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** WATCH over the Redis port. */
class WatchCommandTest {
  private RespFixture fixture;
  private RespFixture.Raw client;
  private RespFixture.Raw other;

  @BeforeEach
  void start() throws IOException {
    fixture = new RespFixture();
    client = fixture.connect();
    other = fixture.connect();
  }

  @AfterEach
  void stop() throws IOException {
    fixture.close();
  }

  private String increment() throws IOException {
    assertThat(client.ask("MULTI")).isEqualTo("+OK");
    assertThat(client.ask("INCR", "n")).isEqualTo("+QUEUED");
    return client.ask("EXEC");
  }

  @Test
  void aTransactionIsAbortedIfAWatchedKeyHasChanged() throws IOException {
    assertThat(client.ask("WATCH", "a", "b")).isEqualTo("+OK");
    assertThat(client.ask("WATCH", "c")).isEqualTo("+OK");
    other.ask("SET", "b", "1");
    assertThat(increment()).isEqualTo("*-1");
    assertThat(increment()).as("EXEC forgets the keys").isEqualTo("*1 :1");
    client.ask("WATCH", "b");
    client.ask("SET", "n", "5");
    assertThat(increment()).isEqualTo("*1 :6");
  }

  @Test
  void unwatchAndDiscardEndTheWatch() throws IOException {
    client.ask("WATCH", "a");
    other.ask("SET", "a", "1");
    assertThat(client.ask("UNWATCH")).isEqualTo("+OK");
    assertThat(increment()).isEqualTo("*1 :1");
    client.ask("WATCH", "a");
    other.ask("SET", "a", "2");
    client.ask("MULTI");
    client.ask("DISCARD");
    assertThat(increment()).isEqualTo("*1 :2");
  }

  @Test
  void watchInATransactionIsRefusedWithoutAnotherEffect() throws IOException {
    client.ask("MULTI");
    assertThat(client.ask("WATCH", "a")).isEqualTo("-ERR WATCH inside MULTI is not allowed");
    assertThat(client.ask("EXEC")).isEqualTo("*0");
  }

  @Test
  void aPipelineWithWatchKeepsItsOrder() throws IOException {
    client.send(RespFixture.Raw.encode("SET", "n", "1") + RespFixture.Raw.encode("WATCH", "n")
        + RespFixture.Raw.encode("MULTI") + RespFixture.Raw.encode("INCR", "n")
        + RespFixture.Raw.encode("EXEC") + RespFixture.Raw.encode("GET", "n"));
    for (String reply : new String[] {"+OK", "+OK", "+OK", "+QUEUED", "*1 :2", "$1 2"}) {
      assertThat(client.reply()).isEqualTo(reply);
    }
  }

  @Test
  void ifWatchFailsTheTransactionIsAborted() throws IOException {
    fixture.node.refuseReads(true);
    assertThat(client.ask("WATCH", "a")).startsWith("-UNAVAILABLE");
    assertThat(increment())
        .isEqualTo("-EXECABORT Transaction discarded because WATCH has failed.");
    assertThat(increment()).isEqualTo("*1 :1");
  }

  @Test
  void anAbortedTransactionReturnsNullInResp3() throws IOException {
    client.ask("HELLO", "3");
    client.ask("WATCH", "a");
    other.ask("SET", "a", "1");
    assertThat(increment()).isEqualTo("_");
  }
}
