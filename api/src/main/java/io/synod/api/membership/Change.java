package io.synod.api.membership;

import io.synod.api.MayGrow;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.Slot;
import io.synod.api.plugin.VariantNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A change of the active configuration that an operator or a program requests. Later releases may
 * add kinds.
 */
@MayGrow
public sealed interface Change {
  /**
   * The configuration that results from this change of {@code before}. An impossible change is
   * refused with an IllegalArgumentException that names the wrong member.
   */
  Configuration applyTo(Configuration before);

  /** The change as an operator types it after {@code synod members}. */
  String text();

  /** A node becomes a member. Nothing changes if it is one, with that address and role. */
  record Add(Seat seat) implements Change {
    /** Refuses a missing part. */
    public Add {
      Objects.requireNonNull(seat, "seat");
    }

    @Override
    public String text() {
      return "add " + seat;
    }

    @Override
    public Configuration applyTo(Configuration before) {
      if (before.member(seat.id()).map(Seat::of).equals(Optional.of(seat))) {
        return before;
      } else if (before.member(seat.id()).isPresent()) {
        throw new IllegalArgumentException(seat.id() + " is already a member; 'replace "
            + seat.id() + " " + seat + "' gives it another store or address");
      }
      List<Member> members = new ArrayList<>(before.members());
      members.add(seat.member(before));
      return before.members(members);
    }
  }

  /** A member leaves. */
  record Remove(NodeId id) implements Change {
    /** Refuses a missing part. */
    public Remove {
      Objects.requireNonNull(id, "id");
    }

    @Override
    public String text() {
      return "remove " + id;
    }

    @Override
    public Configuration applyTo(Configuration before) {
      List<Member> members = new ArrayList<>(before.members());
      members.remove(named(before, id));
      return before.members(members);
    }
  }

  /**
   * A node takes the place of a member. If it has the member's own id, either the member moves to
   * another address, or the store that answers under the id at the time of the change gets the
   * vote, as after the loss of a disk. Otherwise it is a new node or a learner.
   */
  record Replace(NodeId old, Seat seat) implements Change {
    /** Refuses a missing part. */
    public Replace {
      Objects.requireNonNull(old, "old");
      Objects.requireNonNull(seat, "seat");
    }

    @Override
    public String text() {
      return "replace " + old + " " + seat;
    }

    @Override
    public Configuration applyTo(Configuration before) {
      List<Member> members = new ArrayList<>(before.members());
      Member replaced = named(before, old);
      if (replaced.site().isPresent() && seat.site().isEmpty() && seat.role().votes()
          && replaced.role().votes()) {
        throw new IllegalArgumentException(seat.id() + " has no site, but replaces an acceptor in "
            + replaced.site().get() + ": write its site before the name, as in "
            + replaced.site().get() + "/" + seat.id() + "@" + seat.member().displayAddress());
      }
      members.remove(replaced);
      members.removeIf(spare -> spare.id().equals(seat.id()) && spare.role() == Role.LEARNER);
      if (members.stream().anyMatch(member -> member.id().equals(seat.id()))) {
        throw new IllegalArgumentException(seat.id() + " is already a member and cannot replace "
            + old + " as well; name a learner, or start a new node");
      }
      members.add(seat.id().equals(old) ? seat.member() : seat.member(before));
      return before.members(members);
    }
  }

  /** Exactly these nodes become the members. */
  record SetMembers(List<Seat> seats) implements Change {
    /** Copies the list. */
    public SetMembers {
      seats = List.copyOf(seats);
    }

    @Override
    public String text() {
      return "set " + joined(seats);
    }

    @Override
    public Configuration applyTo(Configuration before) {
      return before.members(seats.stream().map(seat -> seat.member(before)).toList());
    }
  }

  /**
   * Sets the members and the quorums in one step.
   *
   * @param spec as in {@link Quorum}
   */
  record SetWithQuorum(List<Seat> seats, String spec) implements Change {
    /** Copies the list. */
    public SetWithQuorum {
      seats = List.copyOf(seats);
      spec = VariantNames.plugin(Slot.QUORUM, spec);
    }

    @Override
    public String text() {
      return "set " + joined(seats) + " --quorum " + spec;
    }

    @Override
    public Configuration applyTo(Configuration before) {
      return new SetMembers(seats).applyTo(before).quorum(spec);
    }
  }

  /**
   * Keeps the members and sets other quorums.
   *
   * @param spec the name of a quorum system, followed by a colon and its parameters if it has
   *     some, such as {@code majority}, {@code flexible:read=2} or {@code weighted:n1=2,n2=1,n3=1}
   */
  record Quorum(String spec) implements Change {
    /** Uses the name that is stored. */
    public Quorum {
      spec = VariantNames.plugin(Slot.QUORUM, spec);
    }

    @Override
    public String text() {
      return "quorum " + spec;
    }

    @Override
    public Configuration applyTo(Configuration before) {
      return before.quorum(spec);
    }
  }

  /** Keeps the members and quorums and sets another consensus mode. */
  record Mode(ConsensusMode mode) implements Change {
    /** Refuses a missing part. */
    public Mode {
      Objects.requireNonNull(mode, "mode");
    }

    @Override
    public String text() {
      return "mode " + mode.label();
    }

    @Override
    public Configuration applyTo(Configuration before) {
      return before.mode(mode);
    }
  }

  /**
   * Takes the quorums, the consensus mode and the authority of a variant, in one era. The node that
   * is asked looks the name up as it does for {@code synod.variant}, but takes no path. Settings of
   * single nodes, such as storage and election, stay; the plan names them in a warning.
   *
   * @param seats all members afterwards. If it is empty, the members stay: for Cheap Paxos the last
   *     acceptors become auxiliaries, and for other variants auxiliaries become acceptors
   */
  record Variant(String name, List<Seat> seats) implements Change {
    /** Refuses a missing part, and copies the list. */
    public Variant {
      Objects.requireNonNull(name, "name");
      seats = List.copyOf(seats);
    }

    /** With the present members. */
    public Variant(String name) {
      this(name, List.of());
    }

    @Override
    public String text() {
      return "variant " + name + (seats.isEmpty() ? "" : " --members " + joined(seats));
    }

    /** Always refuses: only a node knows the variants. {@link Membership#plan} has the result. */
    @Override
    public Configuration applyTo(Configuration before) {
      throw new IllegalArgumentException("only a node knows what the variant " + name + " is");
    }
  }

  /**
   * Exactly these nodes become the members.
   *
   * @deprecated Use {@link SetMembers}.
   */
  @Deprecated
  record Set(List<Seat> seats) implements Change {
    /** Copies the list. */
    public Set {
      seats = List.copyOf(seats);
    }

    @Override
    public String text() {
      return new SetMembers(seats).text();
    }

    @Override
    public Configuration applyTo(Configuration before) {
      return new SetMembers(seats).applyTo(before);
    }
  }

  /**
   * Sets the members and the quorums in one step.
   *
   * @deprecated Use {@link SetWithQuorum}.
   */
  @Deprecated
  record Whole(List<Seat> seats, String spec) implements Change {
    /** Copies the list. */
    public Whole {
      seats = List.copyOf(seats);
      Objects.requireNonNull(spec, "spec");
    }

    @Override
    public String text() {
      return new SetWithQuorum(seats, spec).text();
    }

    @Override
    public Configuration applyTo(Configuration before) {
      return new SetWithQuorum(seats, spec).applyTo(before);
    }
  }

  private static String joined(List<Seat> seats) {
    return seats.stream().map(Seat::toString).collect(Collectors.joining(","));
  }

  private static Member named(Configuration before, NodeId id) {
    return before.member(id).orElseThrow(() -> new IllegalArgumentException(
        id + " is not a member; the members are " + before.ids()));
  }
}
