package io.synod.runtime.node.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.membership.Change;
import io.synod.api.membership.Seat;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.runtime.Synod;
import io.synod.runtime.config.CompositionProperties;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The configuration that {@code members variant} asks for. */
class VariantChangeTest {
  @TempDir
  private Path directory;
  private NodeConfig node;

  private Configuration cluster(String keys) throws Exception {
    Path file = Files.writeString(directory.resolve("n1.properties"), "synod.node = n1\n"
        + "synod.data = data\nsynod.members = n1@localhost:1,n2@localhost:2,n3@localhost:3\n"
        + keys);
    node = NodeConfig.resolve(Synod.catalog(), ConfigurationInputs.of(file, Map.of()));
    return node.initialConfiguration();
  }

  private Configuration to(String name, Configuration before) {
    return judged(before, new VariantChange(node, new Change.Variant(name)).applyTo(before));
  }

  private Configuration judged(Configuration before, Configuration after) {
    CompositionProperties.rules(node).judge(before, after).refusal().ifPresent(why -> {
      throw new IllegalArgumentException(why);
    });
    return after;
  }

  @Test
  void theAuthorityIsNamedOnlyOnceItChanges() throws Exception {
    Configuration first = cluster("");
    assertThat(to("paxos", first)).isEqualTo(first.mode(ConsensusMode.CLASSIC));
    Configuration vertical = to("vertical-paxos", to("paxos", first));
    assertThat(vertical).isEqualTo(first.quorum("all").authority(Authority.MASTER));
    assertThat(vertical.quorum()).isEqualTo("all");
    assertThat(to("multi-paxos", vertical)).isEqualTo(first.authority(Authority.LOG));
  }

  @Test
  void quorumsCannotNameAnAuthority() throws Exception {
    Configuration first = cluster("");
    assertThatThrownBy(() -> new Change.Quorum("all@master").applyTo(first))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void rolesFollowTheVariant() throws Exception {
    Configuration cheap = to("cheap-paxos", cluster(""));
    assertThat(cheap.quorum()).isEqualTo("cheap");
    assertThat(cheap.auxiliaries()).containsExactly(NodeId.of("n3"));
    assertThat(to("multi-paxos", cheap).learners()).isEqualTo(cheap.ids());
  }

  @Test
  void aVariantBesideTheFileOfTheNodeIsFound() throws Exception {
    Files.writeString(directory.resolve("geo.properties"),
        "synod.variant = multi-paxos\nsynod.quorum = flexible:read=3\n");
    assertThat(to("geo", cluster("")).quorum()).startsWith("flexible:read=3");
  }

  @Test
  void aSuspendedMemberWouldNotGetItsVoteBack() throws Exception {
    Configuration vertical = to("vertical-paxos", cluster(""));
    List<Member> members = new ArrayList<>(vertical.members());
    Member last = members.remove(2);
    members.add(new Member(last.id(), new Incarnation(7), last.acceptor(), Role.LEARNER));
    assertThatThrownBy(() -> to("multi-paxos", vertical.members(members)))
        .hasMessageContaining("[n3] have lost their votes");
  }

  @Test
  void aMemberThatCanBeAskedAboutTheMasterMustStay() throws Exception {
    Configuration first = cluster("");
    Seat stays = Seat.parse("n1@localhost:1");
    Seat joins = Seat.parse("n4@localhost:4");

    assertThat(new VariantChange(node, new Change.Variant("vertical-paxos", List.of(stays, joins)))
        .applyTo(first).ids()).containsExactly(stays.id(), joins.id());
    assertThatThrownBy(() -> judged(first, new VariantChange(node,
        new Change.Variant("vertical-paxos", List.of(joins))).applyTo(first)))
        .hasMessageContaining("change the members first");
  }

  @Test
  void theVariantThatTheClusterHasIsNoError() throws Exception {
    Configuration first = cluster("");
    assertThat(to("multi-paxos", first).sameMembers(first)).isTrue();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
    "abd | '' | registers instead of a log",
    "diskless | '' | synod.register = volatile",
    "disk-paxos | '' | --members",
    "unstable-processes | '' | no era contains synod.election = unstable-processes",
    "vertical-paxos | synod.election = lease | choose another election",
    "verticl-paxos | '' | vertical-paxos",
    "../n1.properties | '' | not a path"})
  void anImpossibleChangeSaysWhy(String name, String keys, String why) throws Exception {
    Configuration first = cluster(keys);
    assertThatThrownBy(() -> to(name, first)).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(why);
  }
}
