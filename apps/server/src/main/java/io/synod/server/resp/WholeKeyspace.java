package io.synod.server.resp;

import io.netty.buffer.ByteBuf;
import io.synod.api.model.InstanceId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** One node with all keys. Every request has the same slot. */
final class WholeKeyspace implements Keyspace {
  private final Node node;
  private final Here here;

  WholeKeyspace(Node node) {
    this.node = node;
    this.here = new Here(new ServiceState(node));
  }

  @Override
  public int slot(Command command, RespParser parser, ByteBuf in) {
    return 0;
  }

  @Override
  public int shard(int slot) {
    return 0;
  }

  @Override
  public Route route(int shard) {
    return here;
  }

  @Override
  public void update() {
    here.service().update();
  }

  @Override
  public CompletionStage<Long> applied() {
    return node.status().thenApply(status -> status.applied().number());
  }

  /** Asks the node for its status and for the size of its data. */
  @Override
  public CompletionStage<Info> info() {
    CompletionStage<String> usage =
        node.read(ReadMode.STALE, InstanceId.NONE, KvCodec.encode(Operation.USAGE))
            .handle((outcome, failure) -> outcome instanceof ReadOutcome.Answer answer
                ? usage(answer.result()) : "");
    return node.status().thenCombine(usage, WholeKeyspace::describe);
  }

  /** Reads an array of two numbers. */
  private static String usage(byte[] reply) {
    String[] lines = new String(reply, StandardCharsets.US_ASCII).split("\r\n:?");
    return lines.length < 3 ? ""
        : String.join("\r\n", "used_memory:" + lines[1], "maxmemory:" + lines[2], "");
  }

  private static Info describe(NodeStatus status, String usage) {
    return new Info(status.node().toString(), usage, String.join("\r\n",
        "synod_leader:" + status.leader().map(Object::toString).orElse(""),
        "synod_ballot:" + status.promised(), "synod_era:" + status.era(),
        "synod_decided:" + status.decided(), "synod_applied:" + status.applied(),
        "synod_waiting:" + status.pendingCommands(), ""));
  }

  @Override
  public Optional<ShardedKeyspace> cluster() {
    return Optional.empty();
  }
}
