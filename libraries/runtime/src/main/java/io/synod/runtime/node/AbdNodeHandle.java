package io.synod.runtime.node;

import io.synod.abd.AbdReplica;
import io.synod.api.abd.AbdNode;
import io.synod.api.abd.AbdStatistics;
import io.synod.api.abd.NotTheWriterException;
import io.synod.api.model.NodeId;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.request.LoopQuery;
import io.synod.runtime.node.request.RequestContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Passes the calls of the embedding program to the loop of a node with atomic registers. */
@SuppressWarnings("deprecation") // AbdReplica is deprecated only for users
final class AbdNodeHandle implements AbdNode {
  private final NodeId self;
  private final EventLoop loop;
  private final AbdReplica registers;
  private final RequestContext requests;
  private final Shutdown shutdown;
  /** The bytes of the writes that are not finished, also if their callers no longer wait. */
  private final AtomicLong writing = new AtomicLong();

  AbdNodeHandle(
      NodeId self, EventLoop loop, AbdReplica registers, RequestContext requests,
      Shutdown shutdown) {
    this.self = self;
    this.loop = loop;
    this.registers = registers;
    this.requests = requests;
    this.shutdown = shutdown;
  }

  @Override
  public CompletionStage<Optional<byte[]>> read(String name) {
    Objects.requireNonNull(name, "name");
    return ask(query ->
        registers.read(name, found -> query.answer(found.map(byte[]::clone))));
  }

  @Override
  public CompletionStage<Map<String, byte[]>> snapshot(Collection<String> names) {
    List<String> copied = List.copyOf(Objects.requireNonNull(names, "names"));
    return ask(query -> registers.snapshot(copied, values -> {
      values.replaceAll((name, value) -> value.clone());
      query.answer(values);
    }, query::refuse));
  }

  @Override
  public CompletionStage<Void> write(String name, byte[] value) {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(value, "value");
    Optional<String> full = requests.lackOfSpace(value.length);
    if (full.isPresent()) {
      return CompletableFuture.failedStage(
          new IllegalStateException("nothing was written: " + full.get()));
    }
    long all = writing.addAndGet(value.length);
    if (all > requests.queueBytes() && all > value.length) {
      writing.addAndGet(-value.length);
      return CompletableFuture.failedStage(new IllegalStateException("nothing was written: " + all
          + " bytes of writes wait until a quorum answers, the limit is "
          + requests.queueBytes()));
    }
    byte[] copy = value.clone();
    return ask(query -> {
      try {
        registers.write(name, copy, () -> {
          writing.addAndGet(-copy.length);
          query.answer(null);
        });
      } catch (RuntimeException e) {
        writing.addAndGet(-copy.length);
        throw e;
      }
    });
  }

  @Override
  public CompletionStage<AbdStatistics> counts() {
    return ask(query -> query.answer(registers.statistics()));
  }

  /** If the operation refuses its arguments, only its stage fails. */
  private <T> CompletionStage<T> ask(Consumer<LoopQuery<T>> body) {
    LoopQuery<T> query = new LoopQuery<>(requests, asked -> {
      try {
        body.accept(asked);
      } catch (IllegalArgumentException | NotTheWriterException e) {
        asked.refuse(e);
      }
    }, "node " + self + " is stopped; a write may or may not take effect");
    loop.post(query);
    return query.stage;
  }

  @Override
  public CompletionStage<Void> stopped() {
    return shutdown.stopped();
  }

  @Override
  public void close() {
    shutdown.close();
  }

  @Override
  public void kill() {
    shutdown.kill();
  }

  @Override
  public String toString() {
    return "register node " + self;
  }
}
