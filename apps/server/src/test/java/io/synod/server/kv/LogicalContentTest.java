package io.synod.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.storage.ContentHash;
import io.synod.api.storage.SnapshotContent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogicalContentTest {
  /** In the first log format, which has no counts of changes that would differ anyway. */
  private static Machine after(String... commands) {
    Machine machine = new Machine();
    machine.logFormat = 1;
    for (String command : commands) {
      machine.apply(command.split(" "));
    }
    return machine;
  }

  @Test
  void theOrderOfInsertionDoesNotCount() throws IOException {
    assertThat(new ByteArrayKey(new byte[] {'A', 'a'})).as("one shard")
        .hasSameHashCodeAs(new ByteArrayKey(new byte[] {'B', 'B'}));

    assertThat(after("SET Aa 1", "SET BB 2").hash())
        .isEqualTo(after("SET BB 2", "SET Aa 1").hash());
  }

  @Test
  void whatHasExpiredDoesNotCount() throws IOException {
    Machine swept = after("SET a 1 PX 5", "LEASE ACQUIRE door ann 5");
    Machine idle = after("SET a 1 PX 5", "LEASE ACQUIRE door ann 5");
    swept.time += 5;
    idle.time += 5;
    swept.apply("DEL", "other");

    assertThat(idle.hash()).isEqualTo(swept.hash());
  }

  @Test
  void eachPartOfTheStateCounts() throws IOException {
    List<Machine> machines = new ArrayList<>(List.of(after(), after("SET a bc"), after("SET ab c"),
        after("SET a bd"), after("SET a bc PX 9"), after("LEASE ACQUIRE door ann 9"),
        after("LEASE ACQUIRE door bob 9"),
        after("LEASE ACQUIRE door ann 9", "LEASE RELEASE door 1")));
    Machine once = after();
    once.apply(KvCodec.encode(
        Operation.ONCE, new byte[] {'c'}, new byte[] {'1'}, Machine.encode("DEL", "a")));
    Machine watched = new Machine();
    watched.apply("DEL", "a");
    machines.addAll(List.of(once, watched));

    List<String> hashes = new ArrayList<>();
    for (Machine machine : machines) {
      hashes.add(machine.hash());
    }
    assertThat(hashes).doesNotHaveDuplicates();
  }

  @Test
  void aViewKeepsItsStateWhichASnapshotRestores() throws IOException {
    Machine machine = new Machine();
    machine.apply("SET", "a", "1");
    machine.apply("LEASE", "ACQUIRE", "door", "ann", "9");
    Machine restored = Machine.restored(machine.snapshot(), machine.time);
    SnapshotContent view = machine.view();

    machine.apply("SET", "a", "2");
    machine.apply("LEASE", "REVOKE", "door");

    assertThat(ContentHash.of(view)).isEqualTo(restored.hash());
  }
}
