package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.broadcast.Batch;
import io.synod.api.format.Feature;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.Journal;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.codec.KryoCodec;
import io.synod.replication.log.LogEntry;
import io.synod.runtime.config.NodeConfig;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node stops at data of a later release, names both versions, and has written no record. */
class LaterFormatsTest {
  @TempDir
  Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"file", "rocksdb"})
  void aLaterFormatOfTheLogStopsTheNode(String storage) throws Exception {
    int later = Feature.HIGHEST_LEVEL + 1; // the first format that no release knows
    byte[] entry = ByteBuffer.allocate(5).put(LogEntry.FORMAT).putInt(later).array();
    refuses(storage, "format " + later + ", but this release reads formats up to " + (later - 1),
        new KryoCodec().encodeRecord(
            new DurableRecord.Learned(InstanceId.FIRST, List.of(Batch.encode(1, List.of(entry))))),
        new KryoCodec().encodeRecord(new DurableRecord.DecidedUpTo(InstanceId.FIRST)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"file", "rocksdb"})
  void aLaterFormatOfARecordStopsTheNode(String storage) throws Exception {
    refuses(storage, "format version 9, but this release reads version 1",
        ByteBuffer.wrap(new byte[] {121, 9, 0}));
  }

  private void refuses(String storage, String message, ByteBuffer... records) throws Exception {
    try (Site site = new Site(directory)) {
      site.configure("n1", "later", Site.members("n1"), "synod.storage = " + storage);
      append(site.config("n1"), records);
      assertThatThrownBy(() -> site.start("n1")).hasMessageContainingAll(message, "commit ");
      assertThat(append(site.config("n1"))).as("records in the journal").isEqualTo(records.length);
    }
  }

  /** Returns how many records there were before. */
  private static int append(NodeConfig config, ByteBuffer... records) throws StorageException {
    try (Storage store = config.module(Slot.STORAGE, Plugins.StoragePlugin.class).open(
        config.data(), config.cluster(), config.node(), new Incarnation(7), config.settings())) {
      List<Long> positions = new ArrayList<>();
      store.journal().replay((position, bytes) -> positions.add(position));
      for (ByteBuffer record : records) {
        store.journal().append(record);
      }
      CompletableFuture<Long> forced = new CompletableFuture<>();
      store.journal().sync(new Journal.SyncListener() {
        @Override
        public void durable(long position) {
          forced.complete(position);
        }

        @Override
        public void failed(StorageException cause) {
          forced.completeExceptionally(cause);
        }
      });
      Site.result(forced);
      return positions.size();
    }
  }
}
