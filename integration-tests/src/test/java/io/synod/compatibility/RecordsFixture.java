package io.synod.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.Journal;
import io.synod.api.storage.Storage;
import io.synod.storage.file.DirectoryStoragePlugin;
import io.synod.storage.file.RecordStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A store of a plugin on {@link DirectoryStoragePlugin}, whose first record is dropped. */
final class RecordsFixture implements Fixture {
  @Override
  public String name() {
    return "records";
  }

  private static Storage open(Path directory) throws IOException {
    return new DirectoryStoragePlugin() {
      @Override
      public String name() {
        return "file-each";
      }

      @Override
      protected RecordStore openRecords(Path place, Settings settings) {
        return new FileEach(place);
      }
    }.open(directory.resolve("n1"), "c", NodeId.of("n1"), new Incarnation(1), Settings.DEFAULTS);
  }

  @Override
  public JsonNode write(Path directory) throws IOException {
    try (Storage storage = open(directory)) {
      Journal journal = storage.journal();
      journal.replay((position, bytes) -> { });
      journal.append(UTF_8.encode("dropped"));
      long checkpoint = journal.appendCheckpoint(UTF_8.encode("checkpoint"));
      journal.append(UTF_8.encode("kept"));
      journal.dropBefore(checkpoint); // also forces all three
    }
    return JsonNodeFactory.instance.objectNode().put("2", "checkpoint").put("3", "kept");
  }

  @Override
  public void check(Path directory, JsonNode expected) throws IOException {
    ObjectNode found = JsonNodeFactory.instance.objectNode();
    try (Storage storage = open(directory)) {
      storage.journal().replay(
          (position, bytes) -> found.put(Long.toString(position), UTF_8.decode(bytes).toString()));
      storage.journal().dropBefore(2); // refused unless it is still known as a checkpoint
    }
    assertThat(found).isEqualTo(expected);
  }

  /** Forces nothing, because no power fails here. */
  private record FileEach(Path directory) implements RecordStore {
    private Path file(long position) {
      return directory.resolve(Long.toString(position));
    }

    @Override
    public void append(long first, List<byte[]> records) throws IOException {
      for (int i = 0; i < records.size(); i++) {
        Files.write(file(first + i), records.get(i));
      }
    }

    @Override
    public Optional<byte[]> read(long position) throws IOException {
      return Files.exists(file(position))
          ? Optional.of(Files.readAllBytes(file(position))) : Optional.empty();
    }

    @Override
    public void deleteBefore(long position) throws IOException {
      for (long old = 1; old < position; old++) {
        Files.deleteIfExists(file(old));
      }
    }

    @Override
    public void close() {}
  }
}
