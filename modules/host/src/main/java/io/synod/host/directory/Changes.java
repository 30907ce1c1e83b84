package io.synod.host.directory;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;

/**
 * The entries that have changed after some version, up to {@code version}.
 *
 * @param origin names the master: the store of the first host that has registered
 */
public record Changes(long origin, long version, List<HostEntry> hosts, List<GroupEntry> groups) {
  public void writeTo(DataOutputStream out) throws IOException {
    out.writeLong(origin);
    out.writeLong(version);
    Wire.list(hosts, HostEntry::writeTo, out);
    Wire.list(groups, GroupEntry::writeTo, out);
  }

  public static Changes readFrom(DataInputStream in) throws IOException {
    return new Changes(in.readLong(), in.readLong(), Wire.list(in, HostEntry::readFrom),
        Wire.list(in, GroupEntry::readFrom));
  }
}
