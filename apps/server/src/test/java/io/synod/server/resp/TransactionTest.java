package io.synod.server.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.security.Account;
import io.synod.security.Role;
import io.synod.server.ServerSettings;
import io.synod.server.resp.RespFixture.Raw;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** MULTI with commands of the connection, and with roles. The replies are those of Redis. */
class TransactionTest {
  private static final String SCRIPT = "if redis.call('get', KEYS[1]) == ARGV[1] then"
      + " return redis.call('del', KEYS[1]) else return 0 end";

  @TempDir private Path directory;
  private RespFixture port;
  private Raw writer;

  @BeforeEach
  void start() throws IOException {
    port = new RespFixture(RespFixture.with(ServerSettings.USERS, users("write").toString()));
    writer = logIn("will");
  }

  @AfterEach
  void stop() throws IOException {
    port.close();
  }

  private Path users(String roleOfWill) throws IOException {
    String digest = Account.of(Role.READ, "secret").digest();
    return Files.writeString(directory.resolve("users"),
        "rita read " + digest + "\nwill " + roleOfWill + " " + digest + "\n");
  }

  private Raw logIn(String user) throws IOException {
    Raw client = port.connect();
    assertThat(client.ask("AUTH", user, "secret")).isEqualTo("+OK");
    return client;
  }

  private static Raw queue(Raw client, String... commands) throws IOException {
    assertThat(client.ask("MULTI")).isEqualTo("+OK");
    for (String command : commands) {
      assertThat(client.ask(command.split(" "))).as(command).isEqualTo("+QUEUED");
    }
    return client;
  }

  @Test
  void theRepliesOfTheConnectionStandBetweenThoseOfTheData() throws IOException {
    assertThat(queue(writer, "PING", "SET k a\r\n*1", "ECHO e", "MGET k none", "SELECT 0",
        "INCR k", "UNWATCH", "DEL none", "PING p").ask("EXEC")).isEqualTo(
        "*9 +PONG +OK $1 e *2 $5 a\r\n*1 $-1 +OK -ERR value is not an integer or out of range +OK"
            + " :0 $1 p");
    assertThat(queue(writer, "SELECT 1").ask("EXEC")).startsWith("*1 -ERR DB index");
  }

  @Test
  void aChangedKeyLeavesNoReplyOfTheConnection() throws IOException {
    writer.ask("WATCH", "k");
    logIn("will").ask("SET", "k", "other");
    assertThat(queue(writer, "UNWATCH", "CLIENT SETNAME x", "GET k").ask("EXEC")).isEqualTo("*-1");
    assertThat(writer.ask("CLIENT", "GETNAME")).isEqualTo("$-1");
  }

  @Test
  void commandsOfTheConnectionTakeEffectAtExecAndBeforeLaterRequests() throws IOException {
    assertThat(queue(writer, "CLIENT SETNAME no").ask("DISCARD")).isEqualTo("+OK");
    queue(writer, "CLIENT GETNAME", "ROLE", "INCR n", "CLIENT SETNAME me")
        .send(Raw.encode("EXEC") + Raw.encode("CLIENT", "GETNAME") + "*x\r\n");

    assertThat(writer.reply()).matches("\\*4 \\$-1 \\*3 \\$6 master :\\d+ \\*0 :1 \\+OK");
    assertThat(writer.reply()).isEqualTo("$2 me");
    assertThat(writer.reply()).startsWith("-ERR Protocol error");
  }

  @Test
  void aReplyWithMoreElementsThanMayBeOutstandingIsCompleteAndLeavesNoMemory() throws IOException {
    port.close();
    port = new RespFixture(RespFixture.with(ServerSettings.RESP_MAX_OUTSTANDING, 2));
    Raw client = queue(port.connect(), "INFO", "INCR n", "PING", "INCR n", "PING");

    assertThat(client.ask("EXEC")).startsWith("*5 $").endsWith(":1 +PONG :2 +PONG");
    await().until(() -> port.server().memory().used() == 0);
  }

  @Test
  void repliesHaveTheTypesOfResp3() throws IOException {
    writer.ask("HELLO", "3");
    assertThat(writer.ask("CONFIG", "GET", "none")).isEqualTo("%0");
    assertThat(writer.ask("CONFIG", "GET", "SAVE", "append*", "save"))
        .isEqualTo("%2 $10 appendonly $3 yes $4 save $0 ");
    assertThat(queue(writer, "CONFIG GET appendonly", "GET none").ask("EXEC"))
        .isEqualTo("*2 %1 $10 appendonly $3 yes _");
    assertThat(writer.request("INFO").line()).startsWith("=");
    assertThat(writer.line()).isEqualTo("txt:# Server");
  }

  @Test
  void aTransactionOfAReaderIsNoLogEntry() throws IOException {
    writer.ask("SET", "k", "v");
    long before = port.node.applied();
    Raw reader = logIn("rita");
    assertThat(queue(reader).ask("EXEC")).isEqualTo("*0");
    reader.ask("WATCH", "k");
    assertThat(queue(reader, "GET k", "PING").ask("EXEC")).isEqualTo("*2 $1 v +PONG");
    assertThat(port.node.applied()).isEqualTo(before);
  }

  @Test
  void anOpenTransactionEndsWithTheRoleOfItsUser() throws IOException {
    queue(writer, "SET k v");
    Raw other = logIn("will");
    users("read");
    await().until(() -> other.ask("DEL", "none").startsWith("-NOPERM"));
    assertThat(writer.ask("EXEC")).startsWith("-EXECABORT").contains("NOPERM");
    assertThat(writer.ask("GET", "k")).isEqualTo("$-1");
  }

  @Test
  void aReaderCannotChangeTheScriptsOfOthers() throws IOException {
    String sha = writer.ask("SCRIPT", "LOAD", SCRIPT).substring("$40 ".length());
    Raw reader = logIn("rita");
    assertThat(reader.ask("script", "flush")).startsWith("-NOPERM");
    assertThat(reader.ask("SCRIPT", "LOAD", SCRIPT + " ")).startsWith("-NOPERM");
    queue(writer, "SCRIPT FLUSH");
    Raw other = logIn("will");
    users("read");
    await().until(() -> other.ask("DEL", "none").startsWith("-NOPERM"));
    assertThat(writer.ask("EXEC")).startsWith("-EXECABORT");
    assertThat(reader.ask("SCRIPT", "EXISTS", sha)).isEqualTo("*1 :1");
  }
}
