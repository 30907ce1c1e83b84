package io.synod.node.status;

import io.synod.api.effect.PluginMessages;
import io.synod.api.effect.PluginServices;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.reconfig.rules.SiteTolerance;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Replicas with sites tell each other the round trips that they measure, so that each knows the
 * distances between all sites. Only the status uses them. Loop thread only.
 */
public final class PeerRoundTrips {
  private static final String CHANNEL = "synod.round-trips";
  /** So many of the longest names fit into a message. */
  private static final int MAX_PEERS = 512;

  private final NodeId self;
  private final Supplier<Configuration> active;
  private final Supplier<SortedMap<NodeId, Duration>> own;
  private final PluginMessages messages;
  private final SortedMap<NodeId, SortedMap<NodeId, Duration>> told = new TreeMap<>();

  public PeerRoundTrips(NodeId self, Supplier<Configuration> active,
      Supplier<SortedMap<NodeId, Duration>> own, PluginServices plugins) {
    this.self = self;
    this.active = active;
    this.own = own;
    this.messages = plugins.messages(CHANNEL, this::onMessage);
  }

  /** Called every second. A message has names, each followed by nanoseconds. */
  public void tell() {
    Configuration members = active.get();
    if (SiteTolerance.hasSites(members) && members.learners().contains(self)) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      own.get().entrySet().stream().limit(MAX_PEERS).forEach(trip -> {
        byte[] name = trip.getKey().name().getBytes(StandardCharsets.UTF_8);
        bytes.writeBytes(ByteBuffer.allocate(Short.BYTES + name.length + Long.BYTES)
            .putShort((short) name.length).put(name).putLong(trip.getValue().toNanos()).array());
      });
      members.learners().stream().filter(id -> !id.equals(self))
          .forEach(id -> messages.sendNow(id, bytes.toByteArray()));
    }
  }

  private void onMessage(NodeId from, byte[] bytes) throws IOException {
    SortedMap<NodeId, Duration> trips = new TreeMap<>();
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    while (in.available() > 0) {
      trips.put(NodeId.of(in.readUTF()), Duration.ofNanos(Math.max(0, in.readLong())));
    }
    told.put(from, Collections.unmodifiableSortedMap(trips));
    told.keySet().retainAll(active.get().ids());
  }

  /** What each member has measured last; empty without sites. */
  public SortedMap<NodeId, SortedMap<NodeId, Duration>> all() {
    SortedMap<NodeId, SortedMap<NodeId, Duration>> all = new TreeMap<>();
    if (SiteTolerance.hasSites(active.get())) {
      all.putAll(told);
      all.put(self, Collections.unmodifiableSortedMap(own.get()));
    }
    return all;
  }
}
