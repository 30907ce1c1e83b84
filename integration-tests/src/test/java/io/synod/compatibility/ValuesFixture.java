package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.synod.api.broadcast.Batch;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Role;
import io.synod.api.model.Value;
import io.synod.reconfig.master.MasterState;
import io.synod.replication.EntrySamples;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The bytes inside of the values that messages and records carry: entries of the log, batches,
 * changes of members, commands of the key-value service, and the state at a master. Replicas of
 * several releases read them, so they never change; a new format adds new kinds.
 */
final class ValuesFixture implements Fixture {
  @Override
  public String name() {
    return "values";
  }

  private static Map<String, byte[]> samples() {
    Map<String, byte[]> samples = new TreeMap<>();
    EntrySamples.all().forEach((name, bytes) -> samples.put("entry-" + name, bytes));
    for (Operation operation : Operation.values()) {
      samples.put("command-" + operation, KvCodec.encode(operation, "key", "v".repeat(130)));
    }
    samples.put("batch", Batch.encode(1L << 40, List.of(new byte[] {1, 2}, new byte[0])).bytes());
    samples.put("skip", Value.SKIP.bytes());
    Configuration members = new Configuration(Stream.of(
        Role.ACCEPTOR, Role.LEARNER, Role.AUXILIARY, Role.PROPOSER, Role.PASSIVE)
        .map(role -> new Member(NodeId.of(role.name()), new Incarnation(7),
            URI.create(role == Role.PASSIVE ? "disk:///a" : "node://host:1"), role))
        .toList(), "majority");
    samples.put("reconfigure", new Reconfigure(new Era(3), members).encode().bytes());
    for (ConsensusMode mode : ConsensusMode.values()) {
      samples.put("reconfigure-" + mode,
          new Reconfigure(new Era(3), members.mode(mode)).encode().bytes());
    }
    samples.put("master", new MasterState(new Ballot(300, NodeId.of("n1"), 2),
        new KnownConfigurations(new Era(2), new Era(3), Map.of(
            new Era(2), members, new Era(3), members.mode(ConsensusMode.CLASSIC)))).encode());
    return samples;
  }

  @Override
  public JsonNode write(Path directory) throws IOException {
    ArrayNode names = JsonNodeFactory.instance.arrayNode();
    for (Map.Entry<String, byte[]> sample : samples().entrySet()) {
      Files.write(directory.resolve(sample.getKey()), sample.getValue());
      names.add(sample.getKey());
    }
    return names;
  }

  @Override
  public void check(Path directory, JsonNode names) throws IOException {
    Map<String, byte[]> samples = samples();
    for (JsonNode name : names) {
      assertThat(samples.get(name.asText())).as("the bytes of %s", name)
          .isEqualTo(Files.readAllBytes(directory.resolve(name.asText())));
    }
  }
}
