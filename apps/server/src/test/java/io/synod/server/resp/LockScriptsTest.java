package io.synod.server.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** EVAL, EVALSHA and SCRIPT over the Redis port. */
class LockScriptsTest {
  private static final String RELEASE = "if redis.call('get', KEYS[1]) == ARGV[1] then"
      + " return redis.call('del', KEYS[1]) else return 0 end";

  private RespFixture fixture;
  private RespFixture.Raw client;

  @BeforeEach
  void start() throws IOException {
    fixture = new RespFixture();
    client = fixture.connect();
    client.ask("SET", "lock", "me", "NX", "PX", "30000");
  }

  @AfterEach
  void stop() throws IOException {
    fixture.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {RELEASE,
      "if redis.call(\"GET\",KEYS[1])==ARGV[1]\nthen\n  return redis.call(\"DEL\",KEYS[1]);\n"
          + "else -- not mine\n  return 0;\nend\n",
      "\tif redis.call('get', KEYS[1]) == ARGV[1] then\r\n return redis.call('unlink', KEYS[1])"
          + " end return 0"})
  void layoutAndCaseOfAKnownScriptDoNotMatter(String script) throws IOException {
    assertThat(client.ask("EVAL", script, "1", "lock", "you")).isEqualTo(":0");
    assertThat(client.ask("EVAL", script, "1", "lock", "me")).isEqualTo(":1");
    assertThat(client.ask("EXISTS", "lock")).isEqualTo(":0");
  }

  @Test
  void aLoadedScriptIsCalledByItsDigest() throws IOException {
    String unknown = "0123456789012345678901234567890123456789";
    assertThat(client.ask("EVALSHA", unknown, "1", "lock", "me"))
        .isEqualTo("-NOSCRIPT No matching script. Please use EVAL.");
    String sha = client.ask("SCRIPT", "LOAD", RELEASE).substring("$40 ".length());
    assertThat(client.ask("SCRIPT", "EXISTS", sha, unknown)).isEqualTo("*2 :1 :0");
    assertThat(fixture.connect().ask("EVALSHA", sha, "1", "lock", "me")).isEqualTo(":1");
    assertThat(client.ask("SCRIPT", "FLUSH")).isEqualTo("+OK");
    assertThat(client.ask("EVALSHA", sha, "1", "lock", "me")).startsWith("-NOSCRIPT");
  }

  @Test
  void otherScriptsAndWrongCallsAreRefused() throws IOException {
    assertThat(client.ask("EVAL", "return 1", "0")).startsWith("-ERR the server runs only");
    assertThat(client.ask("SCRIPT", "LOAD", "return 1")).startsWith("-ERR the server runs only");
    assertThat(client.ask("SCRIPT", "DEBUG")).startsWith("-ERR unknown subcommand 'DEBUG'");
    assertThat(client.ask("SCRIPT", "LOAD"))
        .isEqualTo("-ERR wrong number of arguments for 'script|load' command");
    assertThat(client.ask("EVAL", RELEASE, "x", "lock", "me"))
        .isEqualTo("-ERR value is not an integer or out of range");
    assertThat(client.ask("EVAL", RELEASE, "-1", "lock", "me"))
        .isEqualTo("-ERR Number of keys can't be negative");
    assertThat(client.ask("EVAL", RELEASE, "3", "lock", "me"))
        .isEqualTo("-ERR Number of keys can't be greater than number of args");
    assertThat(client.ask("EVAL", RELEASE, "1", "lock")).startsWith("-ERR wrong number of keys");
  }

  @Test
  void scriptsRunInTransactions() throws IOException {
    client.ask("MULTI");
    assertThat(client.ask("EVAL", RELEASE, "1", "lock", "me")).isEqualTo("+QUEUED");
    client.ask("SET", "done", "1");
    assertThat(client.ask("EXEC")).isEqualTo("*2 :1 +OK");
  }
}
