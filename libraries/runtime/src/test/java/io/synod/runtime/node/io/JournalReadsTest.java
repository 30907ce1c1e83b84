package io.synod.runtime.node.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.storage.StorageException;
import io.synod.serving.LoopTask;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class JournalReadsTest {
  private final Queue<Runnable> thread = new ArrayDeque<>();
  private final Queue<LoopTask> loop = new ArrayDeque<>();
  private final JournalReads reads = new JournalReads(
      (first, last, visitor) -> visitor.record(first, ByteBuffer.allocate(0)), thread::add,
      loop::add);

  @Test
  void deletionsWaitForEarlierReadsAndKeepTheirOrder() throws StorageException {
    List<String> done = new ArrayList<>();
    reads.submit(records -> () -> done.add("read"));
    reads.afterReads(() -> done.add("first"));
    thread.remove().run();
    loop.remove().run();
    reads.afterReads(() -> done.add("second"));
    while (!thread.isEmpty()) {
      thread.remove().run();
      loop.remove().run();
    }
    reads.afterReads(() -> done.add("at once"));

    assertThat(done).containsExactly("read", "first", "second", "at once");
  }

  @Test
  void aRecordThatCannotBeReadStopsTheNode() {
    reads.submit(records -> {
      records.read(7, 7, record -> {});
      return () -> {};
    });
    thread.remove().run();

    assertThatThrownBy(loop.remove()::run).isInstanceOf(StorageException.class)
        .hasMessageContaining("position 7");
  }
}
