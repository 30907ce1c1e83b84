package io.synod.tools.torture.cluster;

import io.synod.api.membership.Seat;
import io.synod.api.model.Role;
import io.synod.commands.node.ClusterLayout;
import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.cluster.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The places of the passive acceptors: directories, or databases. Each database has a process of
 * its own: inside a node it would fail with the node, and other nodes could not reach it.
 */
public final class AcceptorPlaces implements AutoCloseable {
  private final Path directory;
  private final List<Seat> seats;
  private final Map<String, Integer> ports = new TreeMap<>();
  private final Map<String, ServerProcess> databases = new TreeMap<>();

  /** Creates the places; {@code host} is where the nodes reach this machine. */
  AcceptorPlaces(ClusterLayout layout, Path directory, String host) throws IOException {
    this.directory = directory;
    List<Seat> places = layout.passive(id -> directory.resolve(id).toString());
    for (Seat seat : places) {
      Files.createDirectories(directory.resolve(seat.id().name()));
    }
    if (layout.variant().passive().equals(Optional.of("jdbc"))) {
      List<Integer> free = FreePorts.find(places.size());
      places.forEach(seat -> ports.put(seat.id().name(), free.get(ports.size())));
      ports.keySet().forEach(this::startDatabase);
      places = layout.sites().place(places.stream().map(seat -> new Seat(seat.id(), URI.create(
          "jdbc:h2:tcp://" + host + ":" + ports.get(seat.id().name()) + "/acceptor"), Role.PASSIVE))
          .toList());
    }
    this.seats = places;
  }

  private void startDatabase(String id) {
    databases.put(id, ServerProcess.start(directory, ServerProcess.program(
        System.getProperty("java.class.path"), "org.h2.tools.Server", "-tcp", "-tcpAllowOthers",
        "-tcpPort", ports.get(id).toString(), "-ifNotExists",
        "-baseDir", directory.resolve(id).toString()), Map.of()));
  }

  public List<Seat> seats() {
    return seats;
  }

  /** From now on, this place cannot be opened. A directory that is open may still be used. */
  public void takeAway(String id) throws IOException {
    if (databases.containsKey(id)) {
      databases.get(id).close();
    } else {
      Files.move(directory.resolve(id), away(id));
    }
  }

  /** Ends {@link #takeAway}. */
  public void giveBack(String id) throws IOException {
    if (databases.containsKey(id)) {
      startDatabase(id);
    } else {
      Files.move(away(id), directory.resolve(id));
    }
  }

  private Path away(String id) {
    return directory.resolve(id + "-away");
  }

  @Override
  public void close() {
    databases.values().forEach(ServerProcess::close);
  }
}
