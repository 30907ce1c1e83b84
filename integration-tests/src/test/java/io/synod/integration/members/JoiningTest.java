package io.synod.integration.members;

import static io.synod.integration.harness.Waiting.eventually;
import static io.synod.integration.members.NewNodes.change;
import static io.synod.integration.members.NewNodes.join;
import static io.synod.integration.members.NewNodes.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeListener;
import io.synod.integration.harness.ThisJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new node needs to know nothing about its cluster. */
@Tag("slow")
class JoiningTest {
  private static final List<String> FOUNDERS = List.of("n1", "n2", "n3");
  private static final String MEMBERS = "synod.members";

  @TempDir
  private Path directory;
  private NewNodes nodes;

  @BeforeEach
  void create() {
    nodes = new NewNodes(directory);
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private Node found(String... keys) throws Exception {
    Node first = nodes.found(FOUNDERS, name -> nodes.builder(name, new Count(0), keys));
    Count.add(first, 3);
    return first;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "n4", "n2", "n9"})
  void aNodeTakesTheMembersFromTheInvitationWhateverItLists(String listed) throws Exception {
    Node first = found();
    String list = listed.isEmpty() ? "" : nodes.seats(listed);
    nodes.startEmpty("n4", new Count(0), MEMBERS, list);

    change(first, nodes.addition("n4"));
    nodes.get("n4").close();
    Node again = nodes.startEmpty("n4", new Count(0), MEMBERS, list);
    nodes.get("n3").close();

    eventually(() -> Count.add(again, 1));
    assertThat(Count.at(again)).isGreaterThan(3).isEqualTo(Count.at(first));
  }

  @Test
  void aLearnerWithoutAListServes() throws Exception {
    Node first = found();
    Node learner = nodes.startEmpty("n4", new Count(0));

    change(first, new Change.Add(Seat.parse(nodes.seats("n4") + "=learner")));

    eventually(() -> assertThat(Count.at(learner)).isEqualTo(3));
  }

  private String[] overDisks() {
    return new String[] {"synod.variant", "disk-paxos", "synod.passive.allowed", "" + directory};
  }

  /** n1 has founded a cluster with five disks, and has added n2, which knows no members. */
  private Node joinedOverDisks(int mounted) throws Exception {
    List<String> members = new ArrayList<>(List.of(nodes.seats("n1") + "=proposer"));
    for (int i = 1; i <= 5; i++) {
      members.add("d" + i + "@disk://" + directory.resolve("d" + i));
      if (i <= mounted) {
        Files.createDirectory(directory.resolve("d" + i));
      }
    }
    String[] keys = overDisks();
    Node first = nodes.start("n1",
        nodes.builder("n1", new Count(0), keys).set(MEMBERS, String.join(",", members)));
    eventually(() -> Count.add(first, 1));
    Node joined = nodes.startEmpty("n2", new Count(0), keys);
    change(first, new Change.Add(Seat.parse(nodes.seats("n2") + "=proposer")));
    return joined;
  }

  @Test
  void aNodeWithoutAListGoesOnAloneWithThePassiveAcceptorsOfTheFounders() throws Exception {
    Node joined = joinedOverDisks(5);
    eventually(() -> Count.add(joined, 1));
    Configuration members = join(joined.status()).configuration();
    nodes.get("n1").close();

    eventually(() -> Count.add(joined, 1));
    assertThat(members.passive()).as("so that an emptied one does not count for n2")
        .hasSize(5).allMatch(disk -> !disk.incarnation().equals(Incarnation.FIRST_STORE));
  }

  @Test
  void aNodeWithoutAListCountsAPassiveAcceptorThatNoFounderHasMet() throws Exception {
    Node joined = joinedOverDisks(4);
    eventually(() -> Count.add(joined, 1));
    nodes.get("n1").close();
    joined.close();
    Files.createDirectory(directory.resolve("d5"));
    Files.move(directory.resolve("d1"), directory.resolve("unmounted-1"));
    Files.move(directory.resolve("d2"), directory.resolve("unmounted-2"));

    Node again = nodes.startEmpty("n2", new Count(0), overDisks());

    eventually(() -> Count.add(again, 1));
  }

  @Test
  void aRemovedFounderReturnsEmpty() throws Exception {
    Node first = found();
    change(first, new Change.Remove(NodeId.of("n3")));
    nodes.loseDisk("n3");
    Node empty = nodes.startEmpty("n3", new Count(0), MEMBERS, nodes.seats("n1", "n2", "n3"));

    change(empty, nodes.addition("n3"));

    assertThat(Count.at(empty)).isEqualTo(3);
  }

  @Test
  void anEmptiedFounderWithoutAListStops() throws Exception {
    found();
    nodes.loseDisk("n3");

    assertThatThrownBy(() -> join(nodes.startEmpty("n3", new Count(0)).stopped()))
        .hasStackTraceContaining("n3 was a member");
  }

  @Test
  void aNodeAddsItselfThroughAFollower() throws Exception {
    found();
    String follower = FOUNDERS.stream().filter(name -> !join(nodes.get(name).status()).leading())
        .findFirst().orElseThrow();
    Node fresh = nodes.startEmpty("db4.example.org", new Count(0), MEMBERS, nodes.seats(follower));

    change(fresh, nodes.addition("db4.example.org"));

    assertThat(Count.at(fresh)).isEqualTo(3);
  }

  @Test
  void nodesAddThemselvesAtTheSameTimeAndAgainAtEachStart() throws Exception {
    Node first = nodes.found(List.of("n1"), name -> nodes.builder(name, new Count(0)));
    List<String> names = List.of("n2", "n3");
    for (int start = 0; start < 2; start++) {
      for (String name : names) {
        nodes.startEmpty(name, new Count(0), MEMBERS, nodes.seats("n1"));
      }
      if (start > 0) {
        eventually(() -> Count.add(nodes.get("n2"), 1));
        eventually(() -> Count.add(nodes.get("n3"), 1));
      }
      assertThat(names.stream().map(
          name -> nodes.get(name).membership().change(nodes.addition(name), step -> {})).toList())
          .map(NewNodes::join).allMatch(ChangeOutcome.Active.class::isInstance);
      assertThat(join(first.status()).era()).isEqualTo(new Era(2));
      names.forEach(name -> nodes.get(name).close());
    }
  }

  @Test
  void aChangeAtAnAuxiliaryThatHasJoinedAltersOnlyWhatItNames() throws Exception {
    String[] cheap = {"synod.variant", "cheap-paxos"};
    Node first = nodes.found(List.of("n1"), name -> nodes.builder(name, new Count(0), cheap));
    for (String name : List.of("n2", "n3", "n4")) {
      nodes.startEmpty(name, new Count(0), cheap);
    }
    change(first, new Change.SetMembers(Stream.of(nodes.seats("n1"), nodes.seats("n2"),
        nodes.seats("n3") + "=auxiliary").map(Seat::parse).toList()));
    Era era = join(first.status()).era();
    eventually(() -> assertThat(join(nodes.get("n3").status()).era()).isEqualTo(era));

    assertThat(join(nodes.get("n3").membership()
        .change(era, new Change.Add(Seat.parse(nodes.seats("n4") + "=learner")), step -> {})))
        .isInstanceOfSatisfying(ChangeOutcome.Active.class,
            active -> assertThat(active.configuration().ids()).hasToString("[n1, n2, n3, n4]"));
  }

  @Test
  void aRemovedNodeRejectsRequestsAndSaysWhy() throws Exception {
    Node first = found();
    Node removed = nodes.get("n3");
    change(first, new Change.Remove(NodeId.of("n3")));
    eventually(() -> assertThat(join(removed.status()).era()).isEqualTo(new Era(1)));

    assertThat(List.of(join(removed.submit(new byte[1])), join(removed.read(new byte[1]))))
        .allSatisfy(outcome -> assertThat(outcome).asString().contains("no longer a member"));

    change(first, nodes.addition("n3"));
    eventually(() -> Count.add(removed, 1));
  }

  @Test
  void aNodeThatKnowsNoMemberCannotAddItself() throws Exception {
    Node fresh = nodes.startEmpty("n4", new Count(0));

    assertThat(request(fresh, nodes.addition("n4"))).asString().contains("Refused", MEMBERS);
  }

  @Test
  void onlyTheCertificateOfAnAdminLetsANodeAddItself() throws Exception {
    Path keys = directory.resolve("keys");
    for (String command : List.of("init", "node n1 n2", "node --admin n3")) {
      List<String> words = new ArrayList<>(List.of("keys", "--dir", keys.toString()));
      words.addAll(List.of(command.split(" ")));
      assertThat(ThisJvm.synod(words.toArray(String[]::new)).exit()).isZero();
    }
    Function<String, String> own = name -> keys.resolve(name).toString();
    nodes.found(
        List.of("n1"), name -> nodes.builder(name, new Count(0), "synod.keys", own.apply(name)));
    for (String name : List.of("n2", "n3")) {
      nodes.startEmpty(
          name, new Count(0), MEMBERS, nodes.seats("n1"), "synod.keys", own.apply(name));
    }

    assertThat(request(nodes.get("n2"), nodes.addition("n2"))).asString()
        .contains("Refused", "--admin");
    change(nodes.get("n3"), nodes.addition("n3"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "1G"})
  void newMembersBeginWithTheSnapshotAndKeepTheFeed(String keepBytes) throws Exception {
    String[] keys = {"synod.log.keep-bytes", keepBytes};
    Node first = found(keys);
    LogOutcome.Commands start = (LogOutcome.Commands) join(first.readLog(Position.START, 1));
    Count.add(first, 50);
    for (String name : FOUNDERS) {
      Count.at(nodes.get(name));
      join(nodes.get(name).snapshot());
    }
    Count state = new Count(0);
    Node fresh = nodes.startEmpty("n4", state, keys);

    change(first, new Change.SetMembers(List.of(Seat.parse(nodes.seats("n4")))));

    assertThat(Count.at(fresh)).isEqualTo(53);
    assertThat(state.applied).hasValue(0);
    assertThat(join(fresh.readLog(start.next(), 1 << 20)))
        .isInstanceOfSatisfying(LogOutcome.Commands.class, rest -> assertThat(rest.commands())
            .hasSize(53 - start.commands().size()).last()
            .satisfies(last -> assertThat(last.events().get(0)).endsWith((byte) 53)));
  }

  @Test
  void aListenerAtAFollowerHearsWhoLeadsAndThatNobodyDoes() throws Exception {
    found();
    String leader = join(nodes.get("n1").status()).leader().orElseThrow().name();
    String follower = leader.equals("n3") ? "n2" : "n3";
    List<Optional<NodeId>> heard = new CopyOnWriteArrayList<>();
    nodes.get(follower).addListener(new NodeListener() {
      @Override
      public void leaderChanged(Optional<NodeId> now) {
        heard.add(now);
      }
    });
    eventually(() -> assertThat(heard).contains(join(nodes.get(follower).status()).leader())
        .last().isNotEqualTo(Optional.empty()));

    FOUNDERS.stream().filter(name -> !name.equals(follower)).map(nodes::get).forEach(Node::close);

    eventually(() -> assertThat(heard).last().isEqualTo(Optional.empty()));
  }
}
