package io.synod.host.directory;

import io.synod.api.host.ReplicaName;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.transport.PeerAddress;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Optional;

/**
 * The place of one replica. Its number is never used again, so a replica that returns to a host is
 * another member of its group, and inherits no vote.
 *
 * @param store the store of the host that has it; {@link #ANY_STORE} for a founder of the master
 *     whose host has not registered yet
 */
public record Copy(long number, NodeId host, long store) {
  public static final long ANY_STORE = 0;

  /** Its name as a member, such as {@code 17-h1}. Elections prefer the lower number. */
  public NodeId id() {
    return id(number, host);
  }

  public static NodeId id(long number, NodeId host) {
    return new ReplicaName(number, host).id();
  }

  /** The reverse of {@link #id}, without the store; empty for any other name. */
  public static Optional<Copy> named(NodeId id) {
    return ReplicaName.of(id).map(name -> new Copy(name.number(), name.host(), ANY_STORE));
  }

  /** Hosts find a replica by its name, so its address only has to differ from the others. */
  public Seat seat(Role role) {
    return Seat.of(id(), new PeerAddress(id().name(), 1)).as(role);
  }

  public boolean isIn(NodeId name, long itsStore) {
    return host.equals(name) && (store == itsStore || store == ANY_STORE);
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.writeLong(number);
    Wire.name(host, out);
    out.writeLong(store);
  }

  static Copy readFrom(DataInputStream in) throws IOException {
    return new Copy(in.readLong(), Wire.name(in), in.readLong());
  }
}
