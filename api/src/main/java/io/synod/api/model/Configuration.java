package io.synod.api.model;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The configuration of an era: its members, the name of the quorum system over its acceptors (such
 * as {@code majority}) and the consensus mode. Members are in the order of their ids.
 *
 * <p>A configuration can also name its {@link #authority()}. The constructors make one that names
 * none; the methods that return a changed copy keep it.
 *
 * @param mode empty in old eras, which were decided without a mode; each node then uses the mode
 *     of its configuration file
 */
public record Configuration(List<Member> members, String quorum, Optional<ConsensusMode> mode) {
  private static final int MAX_MEMBERS = 1 << 12;
  private static final int MODE_FOLLOWS = 0;
  private static final int MAX_TEXT_LENGTH = 4096;
  private static final String BY_LOG = "@log";
  private static final String BY_MASTER = "@master";

  /** Refuses a configuration without an acceptor, and two members with the same id. */
  public Configuration {
    Objects.requireNonNull(quorum, "quorum");
    Objects.requireNonNull(mode, "mode");
    List<Member> sorted = new ArrayList<>(members);
    sorted.sort((a, b) -> a.id().compareTo(b.id()));
    for (int i = 1; i < sorted.size(); i++) {
      if (sorted.get(i).id().equals(sorted.get(i - 1).id())) {
        throw new IllegalArgumentException("two members are named " + sorted.get(i).id());
      }
    }
    if (sorted.stream().noneMatch(m -> m.role().votes())) {
      throw new IllegalArgumentException("a configuration needs an acceptor");
    }
    members = List.copyOf(sorted);
  }

  /** A configuration without a mode: each node uses the mode of its configuration file. */
  public Configuration(List<Member> members, String quorum) {
    this(members, quorum, Optional.empty());
  }

  /** The same configuration with other members. */
  public Configuration members(List<Member> others) {
    return new Configuration(others, quorum, mode);
  }

  /** The same configuration with another quorum system. */
  public Configuration quorum(String other) {
    if (authorityIn(other).isPresent()) {
      throw new IllegalArgumentException("no quorums have the name " + other);
    }
    return new Configuration(members, other + suffix(authority()), mode);
  }

  /** The name of the quorum system, followed by a colon and its parameters if it has some. */
  @Override
  public String quorum() {
    return quorum.substring(0, quorum.length() - suffix(authority()).length());
  }

  /**
   * Who decides the next era. Empty until a cluster changes this for the first time: then it is the
   * {@code synod.reconfig} with which the cluster was created.
   */
  public Optional<Authority> authority() {
    return authorityIn(quorum);
  }

  /** The same configuration with another authority. Needs log format 3. */
  public Configuration authority(Authority other) {
    return new Configuration(members, quorum() + suffix(Optional.of(other)), mode);
  }

  /**
   * The quorums and the authority as one text, such as {@code all@master}: what a codec writes, and
   * passes to the constructor when it reads. A stable record cannot get another component.
   */
  public String quorumAndAuthority() {
    return quorum;
  }

  private static Optional<Authority> authorityIn(String text) {
    return text.endsWith(BY_MASTER) ? Optional.of(Authority.MASTER)
        : text.endsWith(BY_LOG) ? Optional.of(Authority.LOG) : Optional.empty();
  }

  private static String suffix(Optional<Authority> authority) {
    return authority.map(named -> named == Authority.MASTER ? BY_MASTER : BY_LOG).orElse("");
  }

  /** The same configuration in another mode. */
  public Configuration mode(ConsensusMode other) {
    return new Configuration(members, quorum, Optional.of(other));
  }

  /** The member with that id, if there is one. */
  public Optional<Member> member(NodeId id) {
    return Optional.ofNullable(memberOrNull(id));
  }

  /** Allocates nothing, because each vote asks. */
  private Member memberOrNull(NodeId id) {
    for (int i = 0; i < members.size(); i++) {
      if (members.get(i).id().equals(id)) {
        return members.get(i);
      }
    }
    return null;
  }

  /** The ids of the members that vote, in order. */
  public List<NodeId> acceptors() {
    return idsOf(Role::votes);
  }

  /** The ids of the members that keep the state machine, in order. */
  public List<NodeId> learners() {
    return idsOf(Role::learns);
  }

  private List<NodeId> idsOf(Predicate<Role> roles) {
    List<NodeId> ids = new ArrayList<>(members.size());
    for (Member m : members) {
      if (roles.test(m.role())) {
        ids.add(m.id());
      }
    }
    return Collections.unmodifiableList(ids);
  }

  /** The ids of the members that vote only while another acceptor does not answer, in order. */
  public Set<NodeId> auxiliaries() {
    Set<NodeId> ids = new TreeSet<>();
    for (Member m : members) {
      if (m.role() == Role.AUXILIARY) {
        ids.add(m.id());
      }
    }
    return ids;
  }

  /** The members that are not processes, in order of their ids. */
  public List<Member> passive() {
    return members.stream().filter(m -> !m.isProcess()).toList();
  }

  /**
   * Whether that member is an auxiliary: it keeps no state machine and receives no messages while
   * it is not needed.
   */
  public boolean isAuxiliary(NodeId id) {
    for (Member m : members) {
      if (m.role() == Role.AUXILIARY && m.id().equals(id)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether the store {@code incarnation} of {@code id} votes here; quorums count both.
   *
   * @param firstStore whether the store is known to be the first under its id
   */
  public boolean votes(NodeId id, Incarnation incarnation, boolean firstStore) {
    Member member = memberOrNull(id);
    return member != null && member.role().votes() && member.isStore(incarnation, firstStore);
  }

  /**
   * The reason why no cluster could work with this configuration; empty if there is
   * none. Does not check the quorum system, which {@link io.synod.api.plugin.Quorums} does.
   */
  public Optional<String> validationError() {
    if (members.size() > MAX_MEMBERS || quorum.length() > MAX_TEXT_LENGTH) {
      return Optional.of("at most " + MAX_MEMBERS + " members, and " + MAX_TEXT_LENGTH
          + " characters for the quorums, are allowed");
    }
    Map<URI, NodeId> byAddress = new HashMap<>();
    for (Member member : members) {
      if (!member.isReachable() || member.acceptor().toString().length() > MAX_TEXT_LENGTH) {
        return Optional.of(member.id() + " has no valid address host:port");
      }
      NodeId other = byAddress.putIfAbsent(member.address(), member.id());
      if (other != null) {
        return Optional.of(other + " and " + member.id() + " have the same address "
            + member.displayAddress());
      }
    }
    return members.stream().anyMatch(m -> m.role().leads()) ? siteError()
        : Optional.of("no member could lead: none has the role acceptor or proposer");
  }

  /** Takes the most common depth for the right one, so that the error names the odd member. */
  private Optional<String> siteError() {
    List<Member> voters = members.stream().filter(m -> m.role().votes()).toList();
    List<Integer> depths = voters.stream()
        .map(m -> m.site().map(site -> SitePath.parts(site).size()).orElse(0)).toList();
    int usual = Collections.frequency(depths, 2) > Collections.frequency(depths, 1) ? 2 : 1;
    if (!depths.contains(usual)) {
      return Optional.empty();
    }
    Member right = voters.get(depths.indexOf(usual));
    String site = right.site().orElseThrow();
    return IntStream.range(0, voters.size()).filter(i -> depths.get(i) != usual)
        .mapToObj(voters::get).findFirst().map(odd -> odd.id() + " has "
            + odd.site().map(its -> "the site " + its).orElse("no site") + ", but " + right.id()
            + " has the site " + site + ". All acceptors need a site of the same depth, or none:"
            + " write it before the name, as in " + site + "/" + odd.id() + "@"
            + odd.displayAddress());
  }

  /** Whether the member with that id may lead. */
  public boolean mayLead(NodeId id) {
    return member(id).filter(m -> m.role().leads()).isPresent();
  }

  /** Whether the two configurations are equal except for the stores of their members. */
  public boolean sameMembers(Configuration other) {
    return quorum.equals(other.quorum) && mode.equals(other.mode)
        && anyStores().equals(other.anyStores());
  }

  /**
   * Whether the two configurations have the same ids in the same roles and sites, and the same
   * quorum system. Addresses, stores and modes may differ.
   */
  public boolean sameQuorums(Configuration other) {
    return quorum.equals(other.quorum) && roles().equals(other.roles());
  }

  private List<List<Object>> roles() {
    return members.stream().map(m -> List.<Object>of(m.id(), m.role(), m.site())).toList();
  }

  private List<Member> anyStores() {
    return members.stream()
        .map(m -> new Member(m.id(), Incarnation.FIRST_STORE, m.acceptor(), m.role())).toList();
  }

  /**
   * Writes all parts; {@link #readFrom} reads them. If there is a mode, it comes first, after a 0,
   * which is not a valid number of members. Without a mode, the bytes are those of earlier
   * releases, which knew no mode; with a mode, those releases refuse the bytes.
   */
  void writeTo(DataOutput out) throws IOException {
    if (mode.isPresent()) {
      out.writeInt(MODE_FOLLOWS);
      out.writeByte(mode.get().ordinal());
    }
    out.writeInt(members.size());
    for (Member member : members) {
      out.writeUTF(member.id().name());
      out.writeLong(member.incarnation().number());
      out.writeUTF(member.acceptor().toString());
      out.writeByte(member.role().ordinal());
    }
    out.writeUTF(quorum);
  }

  /** Reads what {@link #writeTo} wrote; refuses anything else with an IllegalArgumentException. */
  static Configuration readFrom(DataInput in) throws IOException {
    Optional<ConsensusMode> mode = Optional.empty();
    int count = in.readInt();
    if (count == MODE_FOLLOWS) {
      mode = Optional.of(readMode(in));
      count = in.readInt();
    }
    if (count < 1 || count > MAX_MEMBERS) {
      throw new IllegalArgumentException("a configuration of " + count + " members");
    }
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      NodeId id = NodeId.of(in.readUTF());
      Incarnation incarnation = new Incarnation(in.readLong());
      URI acceptor = URI.create(in.readUTF());
      int role = in.readByte();
      if (role < 0 || role >= Role.values().length) {
        throw new IllegalArgumentException("no role has the number " + role);
      }
      members.add(new Member(id, incarnation, acceptor, Role.values()[role]));
    }
    return new Configuration(members, in.readUTF(), mode);
  }

  private static ConsensusMode readMode(DataInput in) throws IOException {
    int mode = in.readByte();
    if (mode < 0 || mode >= ConsensusMode.values().length) {
      throw new IllegalArgumentException("no consensus mode has the number " + mode);
    }
    return ConsensusMode.values()[mode];
  }

  /** The ids of all members, in order. */
  public List<NodeId> ids() {
    return idsOf(any -> true);
  }

  /** @deprecated Use {@link #validationError}. */
  @Deprecated
  public Optional<String> flaw() {
    return validationError();
  }

  /** @deprecated Use {@link #sameMembers}. */
  @Deprecated
  public boolean sameSeats(Configuration other) {
    return sameMembers(other);
  }
}
