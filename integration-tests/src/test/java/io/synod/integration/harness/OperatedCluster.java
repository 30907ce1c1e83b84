package io.synod.integration.harness;

import static io.synod.integration.harness.Waiting.eventuallyInParallel;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.testkit.cluster.RealCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import redis.clients.jedis.Jedis;

/** A cluster of one shape, with the members and the data that its operator expects. */
public final class OperatedCluster implements AutoCloseable {
  final ClusterShape shape;
  public final ServersInProcess servers;
  final Path directory;
  /** The members that the cluster should have. */
  public final List<Seat> members = new CopyOnWriteArrayList<>();
  /** The writes that the cluster should have. */
  final Map<String, String> written = new LinkedHashMap<>();
  private final Map<String, String> keys = new LinkedHashMap<>();
  private final ServersInProcess master;
  private int places;

  public OperatedCluster(ClusterShape shape, Path directory, boolean tls) throws IOException {
    this(Program.SERVER, shape, directory, tls);
  }

  public OperatedCluster(Program program, ClusterShape shape, Path directory, boolean tls)
      throws IOException {
    this.shape = shape;
    this.directory = Files.createDirectories(directory);
    this.servers = new ServersInProcess(program, directory, tls);
    this.master = shape.hasMaster()
        ? new ServersInProcess(Files.createDirectory(directory.resolve("master")), tls) : null;
  }

  public void start() throws Exception {
    shape.roles().forEach(role -> members.add(servers.newMachine().as(role)));
    members.addAll(newPassives());
    keys.putAll(shape.keys());
    keys.put("synod.cluster", "old");
    keys.put("synod.members", RealCluster.text(members));
    keys.put("synod.passive.allowed", directory.toString());
    if (master != null) {
      Seat seat = master.newMachine();
      master.configure(seat, Map.of("synod.cluster", "master", "synod.members", seat.toString()));
      master.start(seat.id(), Map.of());
      keys.put("synod.master.servers", master.resp(seat.id()));
      keys.put("synod.master.keys", master.keysSetting("alice"));
    }
    for (Seat seat : processes()) {
      configure(seat);
      servers.start(seat.id(), Map.of());
    }
    assertServes();
  }

  public void configure(Seat seat) throws IOException {
    servers.configure(seat, keys);
  }

  /** Changes a key in the files of all members and later nodes. Restarts none. */
  public void edit(String key, String value) throws IOException {
    keys.put(key, value);
    for (Seat seat : processes()) {
      configure(seat);
    }
  }

  /** Starts a node that is not a member yet. */
  public Seat newNode(Role role) throws Exception {
    Seat seat = servers.newMachine().as(role);
    configure(seat);
    servers.start(seat.id(), Map.of());
    return seat;
  }

  /** The passive acceptors of the shape, at places that were never used. */
  List<Seat> newPassives() throws IOException {
    return newPassives(shape);
  }

  public List<Seat> newPassives(ClusterShape kind) throws IOException {
    Path below = directory.resolve("passive").resolve("place" + ++places);
    List<Seat> seats = kind.passives().apply(below);
    for (Seat seat : seats) {
      Files.createDirectories(below.resolve(seat.id().name()));
    }
    return seats;
  }

  /** What the cluster named "old" has outside its nodes: at passive acceptors and the master. */
  Map<String, byte[]> outside() throws IOException {
    Map<String, byte[]> content = Procedures.content(directory.resolve("passive"));
    if (master != null) {
      try (Jedis redis = master.redis(NodeId.of("n1"))) {
        content.put("master", redis.get(Procedures.bytes("synod.master.old")));
      }
      assertThat(content.get("master")).isNotEmpty();
    }
    return content;
  }

  public List<Seat> processes() {
    return members.stream().filter(Seat::isProcess).toList();
  }

  /** The members that have the data. */
  List<Seat> replicas() {
    return members.stream().filter(seat -> seat.role().learns()).toList();
  }

  /** The node that gets the commands of the operator. */
  public NodeId first() {
    return replicas().get(0).id();
  }

  public void write(NodeId at) {
    String key = "key" + written.size();
    eventuallyInParallel(() -> {
      if (servers.program == Program.APPLICATION) {
        servers.notes(at).submit(new Notes.Put(key, at.name()));
        return;
      }
      try (Jedis redis = servers.redis(at)) {
        assertThat(redis.set(key, at.name())).isEqualTo("OK");
      }
    });
    written.put(key, at.name());
  }

  /** A restart of a process takes longer than the leader waits for it. */
  void awaitSuspension(Seat stopped, NodeId at) {
    if (shape.suspends(stopped)) {
      eventuallyInParallel(() -> assertThat(servers.get(at, "/members").path("members"))
          .anyMatch(member -> member.path("id").asText().equals(stopped.id().name())
              && member.path("role").asText().equals("learner")));
    }
  }

  /** All members have their roles and votes, all are ready, and each replica has all writes. */
  public void assertServes() {
    List<String> expected = members.stream().map(seat -> seat.id() + " " + seat.acceptor() + " "
        + seat.role().name().toLowerCase(Locale.ROOT) + " " + seat.role().votes()).toList();
    eventuallyInParallel(() -> {
      for (Seat seat : processes()) {
        servers.get(seat.id(), "/ready");
        assertThat(servers.get(seat.id(), "/status").path("speaking").asBoolean())
            .as("%s may vote or lead", seat.id()).isTrue();
      }
      JsonNode now = servers.get(first(), "/members");
      List<String> found = new ArrayList<>();
      now.path("members").forEach(member -> found.add(String.join(" ", member.path("id").asText(),
          member.path("address").asText(), member.path("role").asText(),
          member.path("votes").asText())));
      assertThat(found).as("%s", now).containsExactlyInAnyOrderElementsOf(expected);
      assertThat(now.path("pending").isNull() && now.path("change").isNull()).as("%s", now)
          .isTrue();
    });
    write(first());
    for (Seat seat : replicas()) {
      eventuallyInParallel(() -> {
        if (servers.program == Program.APPLICATION) {
          assertThat(servers.notes(seat.id()).query(new Notes.All())).isEqualTo(written);
          return;
        }
        try (Jedis redis = servers.redis(seat.id())) {
          assertThat(redis.mget(written.keySet().toArray(String[]::new)))
              .containsExactlyElementsOf(written.values());
          assertThat(redis.dbSize()).isEqualTo(written.size());
        }
      });
    }
  }

  @Override
  public void close() {
    servers.close();
    if (master != null) {
      master.close();
    }
  }
}
