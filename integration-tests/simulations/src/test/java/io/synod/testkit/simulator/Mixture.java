package io.synod.testkit.simulator;

import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.Slot;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.testkit.simulator.quorum.RandomQuorums;
import io.synod.testkit.simulator.world.EventSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plugins and members that a user could put together, whether or not they make sense.
 *
 * @param plugins by slot; quorums may have parameters
 */
record Mixture(Map<Slot, String> plugins, List<Seat> seats) {
  static final int MOST_PROCESSES = 5;

  static Mixture drawn(Random random) {
    List<Seat> seats = seats(random);
    Map<Slot, String> plugins = new EnumMap<>(Slot.class);
    boolean stable = random.nextInt(5) > 0;
    boolean master = random.nextInt(3) == 0;
    boolean reserve = seats.stream().anyMatch(seat -> seat.role() == Role.AUXILIARY);
    plugins.put(Slot.REGISTER, stable ? "stable" : "volatile");
    plugins.put(Slot.STORAGE, stable ? "file" : "memory");
    plugins.put(Slot.TRANSPORT, any(random, "netty", "local", "shm"));
    plugins.put(Slot.BROADCAST, "pipelined");
    plugins.put(Slot.CONSENSUS, any(random, "fast", "fast", "fast", "classic"));
    plugins.put(Slot.RECONFIG, master ? "master" : "log");
    plugins.put(Slot.ELECTION, any(random, "omega", "omega", "lease", "lease", "fixed", "plain",
        "quorum-connected", "round-trip", "unstable-processes"));
    String usual = reserve ? "cheap" : master ? any(random, "all", "flexible:read=1")
        : stable ? "majority" : "diskless";
    plugins.put(Slot.QUORUM, random.nextBoolean() ? usual : quorums(random, seats));
    return new Mixture(plugins, seats);
  }

  private static List<Seat> seats(Random random) {
    int processes = 2 + random.nextInt(MOST_PROCESSES - 1);
    String disks = any(random, "", "", "", "", "disk:///", "disk:///", "jdbc:h2:/", "leased:///");
    List<Seat> seats = new ArrayList<>();
    Role main = disks.isEmpty() || random.nextBoolean() ? Role.ACCEPTOR : Role.PROPOSER;
    List<Role> roles = List.of(main, main, main, main, main, main, main,
        Role.AUXILIARY, Role.AUXILIARY, Role.LEARNER, Role.PROPOSER);
    for (int i = 1; i <= processes; i++) {
      seats.add(process(i).as(i == 1 ? main : roles.get(random.nextInt(roles.size()))));
    }
    boolean witnesses = main == Role.ACCEPTOR && random.nextBoolean();
    for (int i = disks.isEmpty() ? 0 : witnesses ? 1 : 1 + random.nextInt(4); i > 0; i--) {
      seats.add(Seat.parse("d" + i + "@" + disks + i + (witnesses ? "=auxiliary" : "")));
    }
    return seats;
  }

  private static Seat process(int number) {
    return Seat.parse("n" + number + "@n" + number + ":1");
  }

  private static String quorums(Random random, List<Seat> seats) {
    List<NodeId> voters = seats.stream().filter(s -> s.role().votes()).map(Seat::id).toList();
    int size = 1 + random.nextInt(voters.size());
    String drawn = voters.size() < 3 ? "majority" : RandomQuorums.draw(
        new EventSimulator(random.nextLong()).stream("quorums"), new TreeSet<>(voters));
    return any(random, "majority", "all", "cheap", "diskless", "flexible:read=" + size,
        "flexible:write=" + size, "flexible:read=2,write=" + size, drawn, drawn, drawn);
  }

  private static String any(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** Three acceptors with majorities, whose nodes have the plugins that no change can give them. */
  Mixture plain() {
    Map<Slot, String> plain = new EnumMap<>(plugins);
    plain.putAll(Map.of(Slot.QUORUM, "majority", Slot.CONSENSUS, "fast", Slot.RECONFIG, "log"));
    return new Mixture(plain, List.of(process(1), process(2), process(3)));
  }

  /** The same members in three sites, with a rule over these. */
  Mixture inSites() {
    Map<Slot, String> sited = new EnumMap<>(plugins);
    sited.put(Slot.QUORUM, "sites:write=2/1");
    return new Mixture(
        sited, seats.stream().map(seat -> seat.in("site" + seats.indexOf(seat) % 3)).toList());
  }

  /** The same with a prefix before the name of each plugin. */
  Mixture renamed(String prefix) {
    Map<Slot, String> renamed = new EnumMap<>(plugins);
    renamed.replaceAll((slot, name) -> prefix + name);
    return new Mixture(renamed, seats);
  }

  /** The file of a variant for {@code members variant}. */
  List<String> variantFile() {
    return Stream.of(Slot.REGISTER, Slot.CONSENSUS, Slot.RECONFIG, Slot.QUORUM)
        .map(slot -> slot.key() + " = " + plugins.get(slot)).toList();
  }

  /** What a node makes of a file with this mixture. */
  NodeConfig file(Catalog catalog, Path directory)
      throws InvalidConfigurationException, IOException {
    Map<String, String> keys = new TreeMap<>(Map.of("synod.node", "n1", "synod.data", "data",
        "synod.master.servers", "m1:1", "synod.election.leader", "n1", "synod.members",
        seats.stream().map(Seat::toString).collect(Collectors.joining(","))));
    plugins.forEach((slot, name) -> keys.put(slot.key(), name));
    Path file = Files.write(directory.resolve("n1.properties"),
        keys.entrySet().stream().map(Object::toString).toList());
    return NodeConfig.resolve(catalog, ConfigurationInputs.of(file, Map.of()));
  }

  /** That of its passive acceptors, as the simulator wants it. */
  String scheme() {
    return seats.stream().filter(seat -> !seat.isProcess())
        .map(seat -> seat.acceptor().getScheme()).findFirst().orElse("none");
  }
}
