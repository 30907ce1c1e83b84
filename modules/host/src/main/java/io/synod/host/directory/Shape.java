package io.synod.host.directory;

import io.synod.api.host.GroupSpec;
import io.synod.api.model.Role;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;

/**
 * What stays the same while a group moves.
 *
 * @param roles of its copies, by position
 * @param passives acceptors that are no processes, as in {@code synod.members}
 * @param mastered whether the master decides its eras, as in Vertical Paxos
 */
public record Shape(String variant, List<Role> roles, List<String> passives, boolean mastered) {
  public Shape {
    variant = variant.intern(); // thousands of groups have the same one
    roles = List.copyOf(roles);
    passives = List.copyOf(passives);
    if (roles.size() > GroupSpec.MAX_COPIES || roles.isEmpty() || !roles.get(0).leads()) {
      throw new IllegalArgumentException("a group cannot have copies with the roles " + roles);
    }
  }

  /** The same with only its first copies. */
  public Shape first(int copies) {
    return new Shape(variant, roles.subList(0, copies), passives, mastered);
  }

  /** Whether so many of so many copies can probably go on. The group itself knows better. */
  public boolean mayWorkWith(long running, int of) {
    return mastered || !passives.isEmpty() ? running > 0 : 2 * running > of;
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.writeUTF(variant);
    Wire.list(roles, Wire::constant, out);
    Wire.list(passives, (text, to) -> to.writeUTF(text), out);
    out.writeBoolean(mastered);
  }

  static Shape readFrom(DataInputStream in) throws IOException {
    return new Shape(in.readUTF(), Wire.list(in, from -> Wire.constant(from, Role.class)),
        Wire.list(in, from -> from.readUTF()), in.readBoolean());
  }
}
