package io.synod.tools.reference;

import java.util.List;
import java.util.stream.Stream;

/** The sections of docs/configuration.md, in their order, each with the keys that it has. */
enum KeyTopic {
  NODE("Node and cluster", "",
      "node cluster members listen data bootstrap variant advertise-members upgrade"),
  HOST("Hosts", "Only a [host](hosts.md) reads these keys.", "host"),
  SECURITY("Security", "See [security.md](security.md).", "keys security users"),
  REDIS("Redis port", "Only the key-value server has this [port](redis.md).", "resp"),
  ADMIN("Admin port", "An application needs `synod-admin` for this [port](http.md).", "admin"),
  LIMITS("Commands and limits", "", "replication loop verify"),
  STORAGE("Storage and snapshots", "", "storage snapshot log kv recover"),
  CONSENSUS("Consensus and reads", "",
      "consensus register phase2 votes broadcast retransmission lease clock"),
  ELECTION("Elections", "See [elections.md](elections.md).", "election"),
  QUORUMS("Quorums", "See [variants.md](variants.md).", "quorum cheap diskless"),
  MEMBERS("Changes of members", "", "reconfig membership master"),
  TRANSPORT("Transport", "", "transport"),
  PASSIVE("Passive acceptors",
      "See [passive.md](passive.md) and [witness.md](witness.md). A server has all these plugins;"
          + " an application [adds](embedding.md) those that it needs.",
      "passive disk jdbc s3 etcd kubernetes"),
  ABD("Atomic registers", "Only for the variant [`abd`](variants.md#abd).", "abd"),
  CLIENT("Java client",
      "These keys are not for a node's file. Give them to the builder of the [client](client.md);"
          + " `ClientSettings` has a constant for each.",
      "client");

  final String heading;
  final String introduction;
  /** The words that follow {@code synod.} in its keys, in the order of the table. */
  private final String words;

  KeyTopic(String heading, String introduction, String words) {
    this.heading = heading;
    this.introduction = introduction;
    this.words = words;
  }

  static KeyTopic of(String key) {
    return Stream.of(values()).filter(topic -> topic.position(key) >= 0).findFirst()
        .orElseThrow(() -> new IllegalArgumentException(key + " has no topic: add it to KeyTopic"));
  }

  /** The place of a key in the table; negative if it belongs to another topic. */
  int position(String key) {
    return List.of(words.split(" ")).indexOf(key.split("\\.")[1]);
  }
}
