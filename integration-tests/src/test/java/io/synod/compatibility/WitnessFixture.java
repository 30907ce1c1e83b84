package io.synod.compatibility;

import static io.synod.integration.harness.Waiting.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.membership.MembershipStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Two nodes of cheap-paxos, and a witness at a disk server that has voted while n2 was down. */
final class WitnessFixture implements Fixture {
  @Override
  public String name() {
    return "witness";
  }

  @Override
  public JsonNode write(Path directory) throws Exception {
    Map<String, String> roles = Map.of("n1", "acceptor", "n2", "acceptor", "witness", "auxiliary");
    try (Site site = new Site(directory)) {
      for (String node : List.of("n1", "n2")) {
        site.configure(node, name(),
            Site.members("n1", "n2") + ",witness@disk://127.0.0.1:7379/witness=auxiliary",
            "synod.variant = cheap-paxos", "synod.cheap.failure-timeout = 3s");
      }
      KeyWriter keys = new KeyWriter(site, "n1", "n2");
      keys.round("n1", "first");
      keys.snapshot("n1", "n2");
      site.kill("n2");
      keys.round("n1", "second");
      eventually(() -> assertThat(site.roles("n1")).containsEntry("n2", "learner"));
      site.start("n2");
      eventually(() -> assertThat(site.roles("n1")).isEqualTo(roles));
      keys.round("n2", "third");
      awaitMarks(site);
      return keys.expected(roles, "n1", "n2").put("marks", true);
    }
  }

  @Override
  public void check(Path directory, JsonNode expected) throws Exception {
    try (Site site = new Site(directory)) {
      if (expected.has("marks")) {
        site.start("n1");
        site.write("n1", "first", "begun"); // needs the stored mark, and changes no value
        site.kill("n1");
      }
      StoredKeys.startAndCheck(site, expected);
      eventually(() -> assertThat(
          Site.result(site.node("n1").membership().status()).memberStatuses())
          .allMatch(MembershipStatus.MemberStatus::votes));
      awaitMarks(site);
      site.kill("n2");
      site.kill("n1");
      site.start("n1");
      site.write("n1", "needs-the-stored-witness", "yes");
    }
  }

  private static void awaitMarks(Site site) {
    for (String node : List.of("n1", "n2")) {
      eventually(() -> assertThat(
          Site.result(site.node(node).membership().status()).memberStatuses())
          .anyMatch(MembershipStatus.MemberStatus::confirmsRestart));
    }
  }
}
