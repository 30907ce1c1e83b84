package io.synod.integration.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.replication.StateComparison;
import io.synod.runtime.Synod;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Query;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole nodes with several releases of a typed application. */
@Tag("slow")
class TypedReleasesTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Types<Desks> FIRST = release(Enter.class);
  private static final Types<Desks> SECOND = FIRST.version(2);

  record Desks(Map<String, Set<String>> waiting) {}

  interface Enters extends Command<Desks, String> {
    String who();

    /** Returns who is next. */
    @Override
    default String apply(Desks desks, Context context) {
      Set<String> waiting = desks.waiting.computeIfAbsent("desk", name -> new TreeSet<>());
      waiting.add(who());
      return waiting.iterator().next();
    }
  }

  record Enter(String who) implements Enters {}

  record Unmarked(String who, String why) implements Enters {}

  record Strict(String who) implements Enters {
    Strict {
      if (who.length() < 4) {
        throw new IllegalArgumentException("a short name");
      }
    }
  }

  record Active() implements Query<Desks, Integer> {
    @Override
    public Integer answer(Desks desks, Context context) {
      return context.version();
    }
  }

  @TempDir
  private Path directory;
  private final Map<Integer, Node> nodes = new TreeMap<>();

  private static Types<Desks> release(Class<?> enter) {
    return Types.of(1, Desks.class).add(2, enter).add(3, Active.class);
  }

  private static <T> T result(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  /** The configuration of every node names only n1. */
  private Node start(int number, Types<Desks> types) throws Exception {
    if (nodes.containsKey(number)) {
      nodes.remove(number).close();
    }
    nodes.put(number, Synod.node().set("synod.node", "n" + number).set("synod.cluster", "desks")
        .set("synod.members", "n1@127.0.0.1:1").set("synod.listen", "127.0.0.1:" + number)
        .set("synod.transport", "local").set("synod.replication.request-timeout", "60s")
        .set("synod.data", directory.resolve("n" + number).toString())
        .stateMachine(new TypedStateMachine<>(types, new Desks(Map.of()))).start());
    return nodes.get(number);
  }

  private TypedClient<Desks> at(int number) {
    return new TypedClient<>(SECOND, nodes.get(number)::submit, nodes.get(number)::read);
  }

  private void change(Change change) {
    assertThat(result(nodes.get(1).membership().change(change, step -> {})))
        .isInstanceOf(ChangeOutcome.Active.class);
  }

  private void add(int number) {
    change(new Change.Add(Seat.parse("n" + number + "@127.0.0.1:" + number)));
  }

  @AfterEach
  void stop() {
    nodes.values().forEach(Node::kill);
  }

  @Test
  void aReleaseThatWouldLoseCommandsDoesNotRunAndHarmsNothing() throws Exception {
    start(1, FIRST);
    at(1).submit(new Enter("bob"));

    assertThatThrownBy(() -> result(start(1, release(Unmarked.class)).stopped()))
        .hasStackTraceContaining("Unmarked.why is not in version 1");
    assertThatThrownBy(() -> result(start(1, release(Strict.class)).stopped()))
        .hasStackTraceContaining("the constructor of Strict throws");

    start(1, FIRST);
    assertThat(at(1).submit(new Enter("zoe"))).isEqualTo("bob");
  }

  @Test
  void aVersionWaitsForTheMembersOfTheLogAndOnlyForThem() throws Exception {
    start(1, SECOND.announcedManually());
    at(1).submit(new Enter("zoe"));
    start(2, FIRST);
    add(2);
    assertThat(result(at(1).announceVersion(nodes.get(1)))).isEqualTo(1);
    result(nodes.get(1).snapshot());
    start(3, SECOND);
    CompletionStage<Integer> announced = at(3).announceVersion(nodes.get(3));
    add(3);
    assertThat(result(announced)).isEqualTo(1);

    change(new Change.Remove(NodeId.of("n2")));

    await().atMost(TIMEOUT).until(() -> at(3).query(new Active()) == 2);
    assertThat(at(3).submit(new Enter("ann"))).isEqualTo("ann");
    assertThat(result(nodes.get(1).verify()).verdict()).isEqualTo(StateComparison.Verdict.EQUAL);
  }
}
