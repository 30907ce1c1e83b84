package io.synod.runtime.host.backup;

import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.replication.StateComparison;
import io.synod.host.directory.Wire;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The bytes in which one host tells another how the replicas of a group compare. */
public final class Comparisons {
  private Comparisons() {}

  public static byte[] encode(StateComparison result) {
    return Wire.encode(result, (same, out) -> {
      out.writeLong(result.instance().number());
      write(result.hashes(), (hash, to) -> {
        to.writeUTF(hash.version());
        to.writeUTF(hash.sha256());
      }, out);
      write(result.missing(), (why, to) -> to.writeUTF(why), out);
      if (!result.differingParts().isEmpty() || !result.reorderedParts().isEmpty()) { // level 6
        Wire.list(result.differingParts(), (part, to) -> to.writeUTF(part), out);
        Wire.list(result.reorderedParts(), (part, to) -> to.writeUTF(part), out);
      }
    });
  }

  /** Refuses other bytes with an IllegalArgumentException. */
  public static StateComparison decode(byte[] bytes) {
    return Wire.decode(bytes, in -> new StateComparison(InstanceId.of(in.readLong()),
        read(in, from -> new StateComparison.Hash(from.readUTF(), from.readUTF())),
        read(in, from -> from.readUTF()), parts(in), parts(in)));
  }

  private static List<String> parts(DataInputStream in) throws IOException {
    return in.available() == 0 ? List.of() : Wire.list(in, from -> from.readUTF());
  }

  private static <T> void write(Map<NodeId, T> values, Wire.Writer<T> writer, DataOutputStream out)
      throws IOException {
    Wire.list(values.entrySet(), (one, to) -> {
      to.writeUTF(one.getKey().name());
      writer.write(one.getValue(), to);
    }, out);
  }

  private static <T> SortedMap<NodeId, T> read(DataInputStream in, Wire.Reader<T> reader)
      throws IOException {
    SortedMap<NodeId, T> values = new TreeMap<>();
    Wire.list(in, from -> Map.entry(NodeId.of(from.readUTF()), reader.read(from)))
        .forEach(one -> values.put(one.getKey(), one.getValue()));
    return values;
  }
}
