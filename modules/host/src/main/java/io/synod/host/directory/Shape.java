package io.synod.host.directory;

import io.synod.api.host.GroupSpec;
import io.synod.api.membership.Seat;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.Role;
import io.synod.api.model.SitePath;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What stays the same while a group moves.
 *
 * @param variant the name that was asked for
 * @param roles of its replicas, by position
 * @param passives acceptors that are no processes, as in {@code synod.members}
 * @param mastered whether the placement service decides its eras, as in Vertical Paxos
 * @param resolved empty for the placement service, and until the level has stored variants; each
 *     start then resolves the name beneath the keys of its host
 * @param sites of its replicas, by position: each is at a host of that zone. Empty unless its
 *     quorums need sites
 */
public record Shape(String variant, List<Role> roles, List<String> passives, boolean mastered,
    Optional<ResolvedVariant> resolved, List<String> sites) {
  public Shape {
    variant = variant.intern(); // thousands of groups have the same one
    roles = List.copyOf(roles);
    passives = List.copyOf(passives);
    sites = sites.stream().map(SitePath::checked).toList();
    if (roles.size() > GroupSpec.MAX_COPIES || roles.isEmpty() || !roles.get(0).leads()) {
      throw new IllegalArgumentException("a group cannot have copies with the roles " + roles);
    } else if (!sites.isEmpty() && sites.size() != roles.size()) {
      throw new IllegalArgumentException(roles.size() + " copies cannot have the sites " + sites);
    }
  }

  /** With a variant that is only a name. */
  public Shape(String variant, List<Role> roles, List<String> passives, boolean mastered) {
    this(variant, roles, passives, mastered, Optional.empty(), List.of());
  }

  /** This shape with only its first {@code copies} replicas. */
  public Shape first(int copies) {
    return new Shape(variant, roles.subList(0, copies), passives, mastered, resolved,
        sites.stream().limit(copies).toList());
  }

  /** Whether all its replicas are alike, so that each can come or go by itself. */
  public boolean isUniform() {
    return sites.isEmpty() && roles.stream().distinct().count() == 1;
  }

  /** This shape with {@code copies} replicas. Refuses unless it {@link #isUniform}. */
  public Shape resized(int copies) {
    if (!isUniform()) {
      throw new IllegalArgumentException("the replicas of " + label() + " have different roles or"
          + " sites, so none can come or go by itself. Change their number with 'synod groups"
          + " change --copies', and their hosts with 'synod groups move'");
    }
    return new Shape(
        variant, Collections.nCopies(copies, roles.get(0)), passives, mastered, resolved, sites);
  }

  public Shape with(ResolvedVariant other) {
    return new Shape(variant, roles, passives, mastered, Optional.of(other), sites);
  }

  public Shape in(List<String> zones) {
    return new Shape(variant, roles, passives, mastered, resolved, zones);
  }

  /** Whether the replica at that position may be at a host of that zone. */
  boolean allows(int position, String zone) {
    return sites.isEmpty() || sites.get(position).equals(zone);
  }

  /** Whether a replica or a passive acceptor has a site. */
  public boolean hasSites() {
    return !sites.isEmpty()
        || passives.stream().anyMatch(seat -> Seat.parse(seat).site().isPresent());
  }

  /** Whether a replica is an auxiliary, or a passive acceptor is one, such as a witness. */
  public boolean hasAuxiliaries() {
    return roles.contains(Role.AUXILIARY)
        || passives.stream().anyMatch(seat -> Seat.parse(seat).role() == Role.AUXILIARY);
  }

  /** What was asked for: without the variant's keys, and without the zones that were chosen. */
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

  /** These replicas in the roles of their positions, and the passive acceptors. */
  public List<Seat> seats(List<Copy> copies) {
    return Stream.concat(processes(copies).stream(), passives.stream().map(Seat::parse)).toList();
  }

  List<Seat> processes(List<Copy> copies) {
    return IntStream.range(0, copies.size()).mapToObj(i -> sites.isEmpty()
        ? copies.get(i).seat(roles.get(i)) : copies.get(i).seat(roles.get(i)).in(sites.get(i)))
        .toList();
  }

  /** The {@link #seats} as the members of a first era. */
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
    Wire.added(Wire.SITES, sites, List.<String>of(),
        (all, to) -> Wire.list(all, (site, same) -> same.writeUTF(site), to), out);
  }

  public static Shape readFrom(DataInputStream in) throws IOException {
    return new Shape(in.readUTF(), Wire.list(in, from -> Wire.constant(from, Role.class)),
        Wire.list(in, from -> from.readUTF()), in.readBoolean(), Wire.optional(in, Wire::variant),
        Wire.added(Wire.SITES, in, List.of(), all -> Wire.list(all, from -> from.readUTF())));
  }
}
