package io.synod.server.resp;

import io.netty.buffer.ByteBuf;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/** What is behind the port: one node with all keys, or the shards of a host. Thread-safe. */
sealed interface Keyspace permits WholeKeyspace, ShardedKeyspace {
  /** What becomes of a request for a shard. */
  sealed interface Route {}

  /** This replica takes it. */
  record Here(ServiceState service) implements Route {}

  /**
   * It is not carried out.
   *
   * @param error for the request with a slot
   * @param patienceNanos how long a request should first wait for a better route
   */
  record Refused(IntFunction<String> error, long patienceNanos) implements Route {}

  /** As {@link KeySlots#of(Command, RespParser, ByteBuf)}. */
  int slot(Command command, RespParser parser, ByteBuf in);

  int shard(int slot);

  Route route(int shard);

  /** Asks the replicas how they are. Called a few times a second. */
  void update();

  /** The position in the log that ROLE shows. */
  CompletionStage<Long> applied();

  /** What INFO tells besides the facts of the port. */
  CompletionStage<Info> info();

  /** Each text consists of whole lines. {@code last} follows the role, and may add sections. */
  record Info(String node, String memory, String last) {}

  /** Present if the port speaks the protocol of Redis Cluster. */
  Optional<ShardedKeyspace> cluster();
}
