package io.synod.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.host.GroupId;
import io.synod.api.host.GroupSpec;
import io.synod.api.replication.StateMachine;
import io.synod.client.SynodClient;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Query;
import io.synod.typed.Table;
import io.synod.typed.TypedClient;
import io.synod.typed.Types;
import io.synod.typed.rocksdb.RocksStateMachine;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Real hosts, and which version of an application their groups run. */
@Tag("slow")
class SynodHostsTest {
  private static final Types<Visits> ONE =
      Types.of(1, Visits.class).add(2, Visit.class).add(3, Active.class);
  private static final Types<Visits> TWO = ONE.version(2);

  @RegisterExtension
  final SynodHosts hosts = SynodHosts.of(release(ONE)).groups("idle")
      .group(GroupSpec.named("cheap").variant("cheap-paxos"));

  record Visits(Table<Integer, Long> byVersion) {}

  /** Returns how many commands each version has applied. */
  record Visit() implements Command<Visits, Map<Integer, Long>> {
    @Override
    public Map<Integer, Long> apply(Visits visits, Context context) {
      visits.byVersion.merge(context.version(), 1L, Long::sum);
      return new TreeMap<>(visits.byVersion.scan(10));
    }
  }

  record Active() implements Query<Visits, Integer> {
    @Override
    public Integer answer(Visits visits, Context context) {
      return context.version();
    }
  }

  private static Function<GroupId, StateMachine> release(Types<Visits> types) {
    return group -> new RocksStateMachine<>(types, new Visits(Table.empty()));
  }

  private TypedClient<Visits> group(String name) {
    SynodClient client = hosts.client().group(name);
    return new TypedClient<>(TWO, client::submit, client::read);
  }

  private TypedClient<Visits> create(GroupSpec spec) {
    hosts.host("n1").create(spec).toCompletableFuture().join();
    return group(spec.name());
  }

  @Test
  void eachGroupRunsTheVersionThatAllItsHostsHave() throws Exception {
    group("idle").submit(new Visit());
    Path backup = hosts.backup();
    String first = hosts.leader("idle");
    hosts.kill(first);
    assertThatThrownBy(() -> hosts.host(first)).hasMessageContaining("does not run");
    assertThat(hosts.leader("idle")).isNotEqualTo(first);

    hosts.install(release(TWO)).start(first);
    hosts.awaitHealthy();
    assertThat(create(GroupSpec.named("mixed")).submit(new Visit())).containsOnlyKeys(1);

    hosts.rollingRestart();
    for (String name : List.of("idle", "cheap", "mixed")) {
      await().until(() -> group(name).query(new Active()) == 2);
    }
    assertThat(create(GroupSpec.named("read")).query(new Active())).isEqualTo(2);
    for (String variant : List.of("multi-paxos", "cheap-paxos", "vertical-paxos")) {
      assertThat(create(GroupSpec.named(variant).variant(variant)).submit(new Visit()))
          .as(variant).containsOnlyKeys(2);
    }

    hosts.restore(backup);
    assertThat(group("idle").submit(new Visit())).isEqualTo(Map.of(1, 1L, 2, 1L));
  }
}
