package io.synod.integration.hosts;

import static io.synod.integration.hosts.CounterHosts.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.replication.StateMachine;
import io.synod.examples.embedding.Counter;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.testkit.decorator.ForwardingMachine;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which keys of a host reach which group. */
@Tag("slow")
class GroupKeysTest {
  private static final String SKIP = "synod.replication.skip";
  private static final int COMMANDS = 12;

  private CounterHosts hosts;

  @BeforeEach
  void prepare(@TempDir Path directory) {
    hosts = new CounterHosts(directory);
    hosts.machines = group -> new ForwardingMachine(new Counter()) {
      @Override
      public byte[] apply(StateMachine.Context context, ByteBuffer command) {
        if (command.hasRemaining()) {
          throw new IllegalStateException("a bug");
        }
        return super.apply(context, command);
      }
    };
  }

  @AfterEach
  void close() {
    hosts.close();
  }

  private void count(String group, int to) {
    IntStream.rangeClosed(1, to).forEach(n -> hosts.assertCountTo(n, List.of(group)));
  }

  private void restart() throws Exception {
    hosts.stop(1, 2, 3);
    hosts.start(1, 2, 3);
  }

  @Test
  void theAdvisedSkipHitsNeitherAnotherGroupNorALaterOneOfTheSameName() throws Exception {
    hosts.start(1, 2, 3);
    hosts.create("multi-paxos", "multi-paxos");
    count("g0", COMMANDS / 2);
    count("g1", COMMANDS);
    hosts.replica("g0").submit(new byte[1]);
    Matcher advice = Pattern.compile(SKIP + " = (\\S+)").matcher("");
    hosts.until(all -> advice.reset(all.groups().toString()).find());

    hosts.keys.put(SKIP, advice.group(1));
    restart();
    hosts.assertCountTo(COMMANDS / 2 + 1, List.of("g0"));
    hosts.assertCountTo(COMMANDS + 1, List.of("g1"));

    join(hosts.any().change(new HostChange.Delete("g0", true)));
    hosts.create("multi-paxos");
    count("g0", COMMANDS);
    restart();
    hosts.assertCountTo(COMMANDS + 1, List.of("g0"));
  }

  @Test
  void aHostRefusesASkipWithoutAGroup() {
    hosts.keys.put(SKIP, "12:0");
    assertThatThrownBy(() -> hosts.start(1)).isInstanceOf(InvalidConfigurationException.class)
        .hasMessageContaining("GROUP@ID:12:0");
  }

  @Test
  void theVariantOverrulesAKeyOfTheHostAndShowsOneThatItTakes() throws Exception {
    hosts.keys.putAll(Map.of("synod.quorum", "majority", "synod.election", "plain"));
    hosts.start(1, 2, 3);
    join(hosts.any().create(GroupSpec.named("g").variant("vertical-paxos")
        .on(List.of(CounterHosts.name(1), CounterHosts.name(2)))));
    assertThat(hosts.any().group("g").orElseThrow().variant())
        .isEqualTo("vertical-paxos+plain");
    hosts.assertCountTo(1, List.of("g"));
    hosts.stop(2);
    hosts.assertCountTo(2, List.of("g"));
  }

  @Test
  void theLimitsOfTheApplicationDoNotStopTheMaster() throws Exception {
    hosts.keys.put("synod.replication.max-command", "16");
    hosts.start(1, 2, 3);
    hosts.assertCountTo(1, hosts.create("multi-paxos"));
  }
}
