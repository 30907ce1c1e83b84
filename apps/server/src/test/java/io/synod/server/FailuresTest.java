package io.synod.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.admin.AdminServer;
import io.synod.admin.ServerMetrics;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What three commands print about failures of two machines with a witness. */
class FailuresTest {
  private static final String WITNESS = "s3://bucket/orders";

  @TempDir
  private Path directory;

  private static JsonNode run(String... arguments) throws IOException {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    assertThat(Main.commandLine().setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true)).execute(arguments)).as("%s", err).isZero();
    return new ObjectMapper().readTree(out.toString());
  }

  private static void check(JsonNode failures) {
    assertThat(failures.path(0).path("failure").asText()).startsWith("one of n1 and n");
    assertThat(failures.path(0).path("effect").asText()).startsWith("the service continues")
        .endsWith("New writes are then on one disk only");
  }

  @Test
  void explainSaysThatWritesAreOnOneDiskAfterAFailure() throws IOException {
    Path file = Files.writeString(directory.resolve("orders.properties"), """
        synod.node = n1
        synod.variant = cheap-paxos
        synod.members = n1@127.0.0.1:7371,n2@127.0.0.1:7372,witness@%s=auxiliary
        synod.data = %s
        """.formatted(WITNESS, directory));
    check(run("explain", file.toString(), "--json").path("failures"));
  }

  @Test
  void statusAndPlansSayThatWritesAreOnOneDiskAfterAFailure() throws IOException {
    FakeNode node = new FakeNode();
    FakeMembership membership = new FakeMembership();
    node.membership(membership);
    membership.tolerateOneOf(
        Member.initial("n1", "127.0.0.1:7371"), Member.initial("n4", "127.0.0.1:7374"),
        new Member(NodeId.of("witness"), Incarnation.FIRST_STORE, URI.create(WITNESS),
            Role.AUXILIARY));
    try (AdminServer admin = new AdminServer(
        node, new ServerMetrics(), Settings.DEFAULTS)) {
      String address = "127.0.0.1:" + admin.start(new PeerAddress("127.0.0.1", 0));
      check(run("status", "--server", address, "--json").path("failures"));
      check(run("members", "--server", address, "plan", "set",
          "n1@127.0.0.1:7371,n2@127.0.0.1:7372,witness@" + WITNESS + "=auxiliary",
          "--quorum", "cheap", "--json").path("after").path("failures"));
    } finally {
      node.close();
    }
  }
}
