package io.synod.runtime;

import io.synod.api.abd.AbdNode;
import io.synod.api.memory.Counts;
import io.synod.api.memory.MemoryNode;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A node of atomic registers under its deprecated interface. */
@Deprecated
record MemoryNodeAdapter(AbdNode node) implements MemoryNode {
  @Override
  public CompletionStage<Optional<byte[]>> read(String name) {
    return node.read(name);
  }

  @Override
  public CompletionStage<Map<String, byte[]>> snapshot(Collection<String> names) {
    return node.snapshot(names);
  }

  @Override
  public CompletionStage<Void> write(String name, byte[] value) {
    return node.write(name, value);
  }

  @Override
  public CompletionStage<Counts> counts() {
    return node.counts().thenApply(all ->
        new Counts(all.reads(), all.writes(), all.propagations(), all.agreed(), all.announced()));
  }

  @Override
  public CompletionStage<Void> stopped() {
    return node.stopped();
  }

  @Override
  public void close() {
    node.close();
  }

  @Override
  public void kill() {
    node.kill();
  }
}
