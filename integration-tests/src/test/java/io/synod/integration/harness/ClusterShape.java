package io.synod.integration.harness;

import io.synod.api.membership.Seat;
import io.synod.api.model.Role;
import io.synod.commands.node.ClusterLayout;
import io.synod.runtime.config.Variant;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A kind of cluster that an operator may have.
 *
 * @param keys what the file of each node has besides its name, addresses and members
 * @param roles the roles of the processes n1, n2 and so on
 * @param passives the passive acceptors below a directory
 * @param quorum the quorums for the acceptors with these ids
 */
public record ClusterShape(
    String name, Map<String, String> keys, List<Role> roles, Function<Path, List<Seat>> passives,
    Function<List<String>, String> quorum) {

  /** Each variant that has a server, two machines with a witness, and each kind of quorums. */
  public static List<ClusterShape> all() {
    List<ClusterShape> all = new ArrayList<>();
    Variant.all().stream().filter(variant -> !variant.name().equals(Variant.ABD))
        .map(ClusterShape::of).forEach(all::add);
    all.add(new ClusterShape("witness", Map.of("synod.variant", "cheap-paxos"), acceptors(2),
        below -> List.of(Seat.parse("d1@disk://" + below.resolve("d1") + "=auxiliary")),
        ids -> "cheap"));
    all.add(quorums("weighted", 3, Map.of("synod.quorum.weights", "n1:2,n2:2,n3:1"),
        ids -> "weighted:" + IntStream.range(0, ids.size())
            .mapToObj(i -> ids.get(i) + (i < 2 ? "=2" : "=1")).collect(Collectors.joining(","))));
    all.add(quorums("grid", 4, Map.of("synod.quorum.rows", "2"), ids -> "grid:rows=2"));
    all.add(quorums("flexible", 4, Map.of("synod.quorum.write", "2"), ids -> "flexible:write=2"));
    all.add(quorums("explicit", 3, Map.of("synod.quorum.read-sets", "n1+n2/n1+n3/n2+n3"),
        ids -> "explicit:read=%1$s+%2$s/%1$s+%3$s/%2$s+%3$s".formatted(ids.toArray())));
    return all;
  }

  /** One node of the default variant. */
  public static ClusterShape single() {
    return new ClusterShape(
        "single", Map.of(), acceptors(1), below -> List.of(), ids -> "majority");
  }

  public static ClusterShape named(String name) {
    return all().stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
  }

  private static ClusterShape of(Variant variant) {
    ClusterLayout layout = new ClusterLayout(variant, variant.passive().isPresent() ? 2 : 3);
    return new ClusterShape(variant.name(), Map.of("synod.variant", variant.name()),
        IntStream.range(0, layout.processes()).mapToObj(layout::role).toList(),
        below -> layout.passive(id -> below.resolve(id).toString()),
        ids -> variant.defaults().get("synod.quorum"));
  }

  private static ClusterShape quorums(
      String name, int size, Map<String, String> parameter, Function<List<String>, String> spec) {
    Map.Entry<String, String> only = parameter.entrySet().iterator().next();
    return new ClusterShape(name, Map.of("synod.quorum", name, only.getKey(), only.getValue()),
        acceptors(size), below -> List.of(), spec);
  }

  private static List<Role> acceptors(int count) {
    return Collections.nCopies(count, Role.ACCEPTOR);
  }

  /** The quorums of this kind for these members. */
  String quorumOf(List<Seat> members) {
    return quorum.apply(members.stream().filter(seat -> seat.role().votes())
        .map(seat -> seat.id().name()).sorted().toList());
  }

  boolean hasMaster() {
    return name.equals("vertical-paxos");
  }

  /** Whether the leader makes that member a learner while it is away. */
  boolean suspends(Seat seat) {
    return seat.role() == Role.ACCEPTOR
        && (hasMaster() || "cheap-paxos".equals(keys.get("synod.variant")));
  }

  boolean hasDisks() {
    return !name.equals("crash-stop") && !name.equals("diskless");
  }

  @Override
  public String toString() {
    return name;
  }
}
