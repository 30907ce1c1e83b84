package io.synod.host.directory;

import io.synod.api.model.ConsensusMode;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a group runs. It is resolved once, so no file and no key of a host changes it later.
 *
 * @param label the name of the variant, with the parts in which the group differs from it
 * @param quorum as an era names them
 * @param ofEra the keys that choose the quorums, the mode and the authority; a new era changes them
 * @param ofReplicas the other plugins and keys, which a replica gets when it starts
 */
public record ResolvedVariant(String label, String quorum, Optional<ConsensusMode> mode,
    SortedMap<String, String> ofEra, SortedMap<String, String> ofReplicas) {
  public ResolvedVariant {
    ofEra = Collections.unmodifiableSortedMap(new TreeMap<>(ofEra));
    ofReplicas = Collections.unmodifiableSortedMap(new TreeMap<>(ofReplicas));
  }

  /** All keys, as a file would have them. */
  public SortedMap<String, String> keys() {
    SortedMap<String, String> all = new TreeMap<>(ofReplicas);
    all.putAll(ofEra);
    return all;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ResolvedVariant that && label.equals(that.label)
        && quorum.equals(that.quorum) && mode.equals(that.mode) && ofEra.equals(that.ofEra)
        && ofReplicas.equals(that.ofReplicas);
  }

  /** Without the keys, because a status looks up the shape of each group several times. */
  @Override
  public int hashCode() {
    return label.hashCode();
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.writeUTF(label);
    out.writeUTF(quorum);
    Wire.optional(mode, Wire::constant, out);
    Wire.texts(ofEra, out);
    Wire.texts(ofReplicas, out);
  }

  static ResolvedVariant readFrom(DataInputStream in) throws IOException {
    return new ResolvedVariant(in.readUTF(), in.readUTF(),
        Wire.optional(in, from -> Wire.constant(from, ConsensusMode.class)), Wire.texts(in),
        Wire.texts(in));
  }
}
