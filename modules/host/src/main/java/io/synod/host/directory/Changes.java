package io.synod.host.directory;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/**
 * The entries that have changed after some version, up to {@code version}.
 *
 * @param origin names the master: the store of the first host that has registered
 * @param constants all of them, see {@link Order.Define}
 */
public record Changes(long origin, long version, List<HostEntry> hosts, List<GroupEntry> groups,
    SortedMap<String, String> constants) {
  /** Without constants. */
  public Changes(long origin, long version, List<HostEntry> hosts, List<GroupEntry> groups) {
    this(origin, version, hosts, groups, Collections.emptySortedMap());
  }

  public void writeTo(DataOutputStream out) throws IOException {
    out.writeLong(origin);
    out.writeLong(version);
    Wire.list(hosts, HostEntry::writeTo, out);
    Wire.list(groups, GroupEntry::writeTo, out);
    Wire.constants(constants, out);
  }

  public static Changes readFrom(DataInputStream in) throws IOException {
    return new Changes(in.readLong(), in.readLong(), Wire.list(in, HostEntry::readFrom),
        Wire.list(in, GroupEntry::readFrom), Wire.constants(in));
  }
}
