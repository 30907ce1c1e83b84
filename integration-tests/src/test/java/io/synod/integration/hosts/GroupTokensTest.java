package io.synod.integration.hosts;

import static io.synod.integration.hosts.CounterHosts.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.node.Node;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.blocks.Locks;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class GroupTokensTest {
  record Doors(Locks locks) implements Locks.In {}

  /** Locks take their tokens from this number. */
  record NextToken() implements Command<Doors, Long> {
    @Override
    public Long apply(Doors doors, Context context) {
      return context.number();
    }
  }

  private static final Types<Doors> TYPES =
      Types.of(1, Doors.class).add(2, NextToken.class).addAll(100, Locks.TYPES);

  private static long token(Node node) {
    return new TypedClient<>(TYPES, node::submit, node::read).submit(new NextToken());
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "vertical-paxos", "cheap-paxos"})
  void tokensRiseThroughEveryLifeOfAName(String variant, @TempDir Path directory) throws Exception {
    try (CounterHosts hosts = new CounterHosts(directory)) {
      hosts.machines = group -> new TypedStateMachine<>(TYPES, new Doors(new Locks()));
      hosts.start(1, 2, 3);
      hosts.create(variant);
      byte[] oldest;
      try (InputStream backup = join(hosts.replica("g0").backup())) {
        oldest = backup.readAllBytes();
      }
      long first = token(hosts.replica("g0"));

      join(hosts.any().change(new HostChange.Delete("g0")));
      hosts.create(variant);
      long second = token(hosts.replica("g0"));
      assertThat(second).isGreaterThan(first);
      hosts.stop(1, 2, 3);
      hosts.start(1, 2, 3);
      assertThat(token(hosts.replica("g0"))).isEqualTo(second + 1);

      join(hosts.any().change(new HostChange.Delete("g0")));
      join(hosts.any().restore(GroupSpec.named("g0"), new ByteArrayInputStream(oldest)));
      assertThat(token(hosts.replica("g0"))).isGreaterThan(second + 1);
    }
  }
}
