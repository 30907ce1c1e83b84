package io.synod.compatibility;

import static io.synod.integration.harness.Waiting.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.synod.security.Keys;
import java.io.IOException;
import java.nio.file.Path;
import javax.net.SocketFactory;
import redis.clients.jedis.Jedis;

/**
 * What {@code synod keys} creates: an authority, certificates, and the file of users. They protect
 * nothing but this test. The certificates are valid for a hundred years; that of the authority
 * ends earlier, but TLS does not check the end of a trusted authority.
 */
final class KeysFixture implements Fixture {
  private static final int DAYS = 36_500;

  @Override
  public String name() {
    return "keys";
  }

  @Override
  public JsonNode write(Path directory) {
    Commands.run("keys", "init", "--dir", directory);
    Commands.run("keys", "node", "--dir", directory, "--days", DAYS, "n1@127.0.0.1");
    Commands.run("keys", "user", "--dir", directory, "--days", DAYS, "--role", "read", "reader");
    String said = Commands.run(
        "keys", "user", "--dir", directory, "--days", DAYS, "--password", "writer");
    return JsonNodeFactory.instance.objectNode()
        .put("password", said.replaceFirst("(?s).*the password of writer is (\\w+).*", "$1"));
  }

  @Override
  public void check(Path directory, JsonNode expected) throws Exception {
    Commands.run("keys", "user", "--dir", directory, "later");
    try (Site site = new Site(directory)) {
      site.configure("n1", name(), Site.members("n1"));
      site.set("synod.keys", directory.resolve("n1").toString())
          .set("synod.users", directory.resolve("users").toString()).start("n1");
      try (Jedis writer = site.redis("n1", tls(directory.resolve("writer")));
          Jedis later = site.redis("n1", tls(directory.resolve("later")));
          Jedis reader = site.redis("n1", tls(directory.resolve("reader")))) {
        eventually(() -> writer.set("key", "value"));
        assertThat(later.get("key")).as("with a new certificate of the old authority")
            .isEqualTo("value");
        assertThat(reader.get("key")).isEqualTo("value");
        assertThatThrownBy(() -> reader.del("key")).hasMessageStartingWith("NOPERM");
        assertThatThrownBy(() -> reader.auth("writer", "x")).hasMessageStartingWith("WRONGPASS");
        reader.auth("writer", expected.required("password").asText());
        assertThat(reader.del("key")).as("with the password").isOne();
      }
    }
  }

  private static SocketFactory tls(Path keys) throws IOException {
    return Keys.open(keys).context().getSocketFactory();
  }
}
