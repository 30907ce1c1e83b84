package io.synod.host.directory;

import io.synod.api.host.GroupSpec;
import io.synod.api.membership.Seat;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.Role;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What stays the same while a group moves.
 *
 * @param variant the name that was asked for
 * @param roles of its copies, by position
 * @param passives acceptors that are no processes, as in {@code synod.members}
 * @param mastered whether the master decides its eras, as in Vertical Paxos
 * @param resolved empty for the master, and until the level has stored variants; each start
 *     then resolves the name beneath the keys of its host
 */
public record Shape(String variant, List<Role> roles, List<String> passives, boolean mastered,
    Optional<ResolvedVariant> resolved) {
  public Shape {
    variant = variant.intern(); // thousands of groups have the same one
    roles = List.copyOf(roles);
    passives = List.copyOf(passives);
    if (roles.size() > GroupSpec.MAX_COPIES || roles.isEmpty() || !roles.get(0).leads()) {
      throw new IllegalArgumentException("a group cannot have copies with the roles " + roles);
    }
  }

  /** With a variant that is only a name. */
  public Shape(String variant, List<Role> roles, List<String> passives, boolean mastered) {
    this(variant, roles, passives, mastered, Optional.empty());
  }

  /** The same with only its first copies. */
  public Shape first(int copies) {
    return new Shape(variant, roles.subList(0, copies), passives, mastered, resolved);
  }

  public Shape with(ResolvedVariant other) {
    return new Shape(variant, roles, passives, mastered, Optional.of(other));
  }

  public Shape unresolved() {
    return new Shape(variant, roles, passives, mastered);
  }

  /** The variant as operators see it. */
  public String label() {
    return resolved.map(ResolvedVariant::label).orElse(variant);
  }

  /** Whether a replica that has started with the other shape needs no restart for this one. */
  public boolean startsLike(Shape other) {
    return resolved.map(ResolvedVariant::ofReplicas)
        .equals(other.resolved.map(ResolvedVariant::ofReplicas));
  }

  /** These copies in the roles of their positions, and the passive acceptors. */
  public List<Seat> seats(List<Copy> copies) {
    return Stream.concat(
        IntStream.range(0, copies.size()).mapToObj(i -> copies.get(i).seat(roles.get(i))),
        passives.stream().map(Seat::parse)).toList();
  }

  /** The same as the members of a first era. */
  public List<Member> members(List<Copy> copies) {
    return seats(copies).stream()
        .map(seat -> new Member(seat.id(), Incarnation.FIRST_STORE, seat.acceptor(), seat.role()))
        .toList();
  }

  public void writeTo(DataOutputStream out) throws IOException {
    out.writeUTF(variant);
    Wire.list(roles, Wire::constant, out);
    Wire.list(passives, (text, to) -> to.writeUTF(text), out);
    out.writeBoolean(mastered);
    Wire.optional(resolved, Wire::variant, out);
  }

  public static Shape readFrom(DataInputStream in) throws IOException {
    return new Shape(in.readUTF(), Wire.list(in, from -> Wire.constant(from, Role.class)),
        Wire.list(in, from -> from.readUTF()), in.readBoolean(), Wire.optional(in, Wire::variant));
  }
}
