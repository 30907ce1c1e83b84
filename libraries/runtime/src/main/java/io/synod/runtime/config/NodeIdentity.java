package io.synod.runtime.config;

import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.reconfig.ChangeSettings;
import io.synod.runtime.config.text.SafeText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads the id of the node, the first members and the address to listen on; reports errors. */
final class NodeIdentity {
  private static final Pattern ANOTHER_MEMBER = Pattern.compile("[\\s;|][\\w./-]+@[^\\s;@]*:");

  private final Settings settings;
  private final Function<Setting<?>, String> where;
  private final List<String> errors;
  private final Optional<NodeId> node;
  private final List<Seat> seats = new ArrayList<>();
  private final SortedMap<NodeId, PeerAddress> members;
  private final Optional<PeerAddress> listen;

  NodeIdentity(Settings settings, Function<Setting<?>, String> where, List<String> errors) {
    this.settings = settings;
    this.where = where;
    this.errors = errors;
    this.node = readNode();
    this.listen = readListen();
    this.members = readMembers();
    if (settings.get(RuntimeSettings.LISTEN).isEmpty()) {
      requireMember();
    }
  }

  Optional<NodeId> node() {
    return node;
  }

  SortedMap<NodeId, PeerAddress> members() {
    return members;
  }

  /**
   * Era 0 with these quorums and this mode; empty if the members are invalid, which was reported.
   */
  Optional<Configuration> initialConfiguration(String quorum, Optional<ConsensusMode> mode) {
    if (seats.stream().noneMatch(seat -> seat.role().votes())) {
      if (!seats.isEmpty()) {
        wrong(RuntimeSettings.MEMBERS, "no member votes: all are learners or proposers");
      }
      return Optional.empty();
    }
    List<Member> all = seats.stream()
        .map(s -> new Member(s.id(), Incarnation.FIRST_STORE, s.acceptor(), s.role())).toList();
    return Optional.of(new Configuration(all, quorum, mode));
  }

  Optional<PeerAddress> listen() {
    return settings.get(RuntimeSettings.LISTEN).isEmpty() ? node.map(members::get) : listen;
  }

  Path data() {
    return Path.of(settings.get(RuntimeSettings.DATA));
  }

  private Optional<NodeId> readNode() {
    if (missing(RuntimeSettings.NODE, "give the id of this node, such as n1")) {
      return Optional.empty();
    }
    try {
      return Optional.of(NodeId.of(settings.get(RuntimeSettings.NODE)));
    } catch (IllegalArgumentException e) {
      wrong(RuntimeSettings.NODE, e.getMessage());
      return Optional.empty();
    }
  }

  private SortedMap<NodeId, PeerAddress> readMembers() {
    SortedMap<NodeId, PeerAddress> read = new TreeMap<>();
    if (awaitsInvitation()) {
      standAlone(read);
      return read;
    } else if (missing(RuntimeSettings.MEMBERS, "list the first members as id@host:port,…. For a"
        + " node that a running cluster will add, set " + RuntimeSettings.LISTEN.key() + " and "
        + ChangeSettings.BOOTSTRAP.key() + " = false instead")) {
      return read;
    }
    Map<PeerAddress, NodeId> owners = new LinkedHashMap<>();
    boolean afterSecret = false;
    for (String text : settings.get(RuntimeSettings.MEMBERS).split(",")) {
      try {
        addMember(text.strip(), read, owners);
      } catch (IllegalArgumentException e) {
        wrong(RuntimeSettings.MEMBERS, afterSecret
            ? "a member after the one with a password is wrong, or the password has a comma"
            : SafeText.value(e.getMessage()));
      }
      afterSecret |= SafeText.hasSecret(text);
    }
    return read;
  }

  /** Whether the node has no list of members, and takes them from the cluster that adds it. */
  boolean awaitsInvitation() {
    return settings.get(RuntimeSettings.MEMBERS).isEmpty()
        && !settings.get(ChangeSettings.BOOTSTRAP)
        && !settings.get(RuntimeSettings.LISTEN).isEmpty();
  }

  /** Until then it is the only member of a cluster that it may not bootstrap. */
  private void standAlone(SortedMap<NodeId, PeerAddress> read) {
    node.ifPresent(self -> listen.ifPresent(address -> {
      seats.add(Seat.of(self, address));
      read.put(self, address);
    }));
  }

  private void addMember(
      String text, SortedMap<NodeId, PeerAddress> members, Map<PeerAddress, NodeId> owners) {
    if (ANOTHER_MEMBER.matcher(text).find()) {
      throw new IllegalArgumentException("separate the members by commas, as in"
          + " n1@host1:7371,n2@host2:7371");
    }
    Seat seat = Seat.parse(text);
    NodeId id = seat.id();
    if (seats.stream().anyMatch(other -> other.id().equals(id))) {
      throw new IllegalArgumentException("two members have the id " + id);
    }
    seats.add(seat);
    if (!seat.isProcess()) {
      return; // no node connects to a passive acceptor over the transport
    }
    PeerAddress address = PeerAddress.parse(seat.acceptor().getAuthority());
    members.put(id, address);
    NodeId owner = owners.put(address, id);
    if (owner != null) {
      throw new IllegalArgumentException(
          owner + " and " + id + " have the same address " + address);
    }
  }

  private Optional<PeerAddress> readListen() {
    String text = settings.get(RuntimeSettings.LISTEN);
    try {
      return Optional.of(text).filter(given -> !given.isEmpty()).map(PeerAddress::parse);
    } catch (IllegalArgumentException e) {
      wrong(RuntimeSettings.LISTEN, e.getMessage());
      return Optional.empty();
    }
  }

  private void requireMember() {
    if (node.isPresent() && !members.isEmpty() && !members.containsKey(node.get())) {
      wrong(RuntimeSettings.NODE, node.get() + " is not in " + RuntimeSettings.MEMBERS.key() + " "
          + members.keySet() + "; add it there, or set " + RuntimeSettings.LISTEN.key()
          + " if a change of members will add this node");
    }
  }

  private boolean missing(Setting<String> setting, String advice) {
    if (!settings.get(setting).isEmpty()) {
      return false;
    }
    wrong(setting, "missing: " + advice);
    return true;
  }

  private void wrong(Setting<?> setting, String problem) {
    errors.add(where.apply(setting) + setting.key() + ": " + problem);
  }
}
