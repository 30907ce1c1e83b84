package io.synod.api.membership;

import io.synod.api.Internal;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.model.SitePath;
import io.synod.api.transport.PeerAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A member of a requested configuration: the node, its address and its role.
 *
 * @param acceptor as in {@link Member}: the address, followed by the site if there is one
 */
public record Seat(NodeId id, URI acceptor, Role role) {
  private static final Pattern PASSIVE = Pattern.compile("[a-z][a-z0-9+.-]*://|jdbc:");

  private static final String IDLE = "=auxiliary";

  /** Refuses missing parts. */
  public Seat {
    Objects.requireNonNull(id, "id");
    Objects.requireNonNull(acceptor, "acceptor");
    Objects.requireNonNull(role, "role");
  }

  /** A process that votes, learns and may lead. */
  public static Seat of(NodeId id, PeerAddress address) {
    return new Seat(id, URI.create("node://" + address), Role.ACCEPTOR);
  }

  /** The current address, site and role of a member. */
  public static Seat of(Member member) {
    return new Seat(member.id(), member.acceptor(), member.role());
  }

  /**
   * Parses {@code id@host:port}, followed by {@code =learner}, {@code =auxiliary},
   * {@code =proposer} or {@code =acceptor} for another role than acceptor; or {@code id@scheme://…}
   * or {@code id@jdbc:…} for a passive acceptor, followed by {@code =auxiliary} if it votes only
   * while a main acceptor does not answer. The {@linkplain Member#site site} may precede the id, as
   * in {@code eu/n1@host:port}. The message of the exception repeats the text.
   */
  public static Seat parse(String text) {
    int at = text.indexOf('@');
    if (at <= 0) {
      throw new IllegalArgumentException("expected id@host:port but found '" + text + "'");
    }
    int slash = text.lastIndexOf('/', at);
    if (slash >= 0) {
      return parse(text.substring(slash + 1)).in(text.substring(0, slash));
    } else if (PASSIVE.matcher(text.substring(at + 1)).lookingAt()) {
      return passive(NodeId.of(text.substring(0, at)), text.substring(at + 1));
    }
    int equals = text.indexOf('=', at);
    String address = equals < 0 ? text.substring(at + 1) : text.substring(at + 1, equals);
    Seat seat = of(NodeId.of(text.substring(0, at)), PeerAddress.parse(address));
    return equals < 0 ? seat : seat.as(role(text.substring(equals + 1)));
  }

  private static Seat passive(NodeId id, String text) {
    boolean idle = text.endsWith(IDLE);
    String uri = idle ? text.substring(0, text.length() - IDLE.length()) : text;
    try {
      return new Seat(id, new URI(uri), idle ? Role.AUXILIARY : Role.PASSIVE);
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(
          "the address of " + id + " is not a valid URI: " + e.getMessage(), e);
    }
  }

  private static Role role(String name) {
    try {
      return Role.valueOf(name.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "no role is named '" + name + "'; known: acceptor, learner, auxiliary, proposer", e);
    }
  }

  /** Whether the member is a process, and no passive acceptor. */
  public boolean isProcess() {
    return "node".equals(acceptor.getScheme());
  }

  /**
   * As {@link Member#site}.
   *
   * @hidden
   */
  @Internal
  public Optional<String> site() {
    return SitePath.of(acceptor);
  }

  /**
   * The same node in that {@linkplain Member#site site}.
   *
   * @throws IllegalArgumentException unless the site is one or two names of up to 64 letters,
   *     digits, '.', '-' or '_'
   * @hidden
   */
  @Internal
  public Seat in(String site) {
    return new Seat(id, SitePath.with(acceptor, site), role);
  }

  /** The same node in another role. */
  public Seat as(Role other) {
    return new Seat(id, acceptor, other);
  }

  /**
   * The member for this seat after {@code before}. If the node is a member of {@code before}, it
   * keeps its store. A requested learner names none, which tells it from a suspended acceptor.
   */
  Member member(Configuration before) {
    Incarnation store = before.member(id).filter(member -> role != Role.LEARNER)
        .map(Member::incarnation).orElse(Incarnation.FIRST_STORE);
    return new Member(id, store, acceptor, role);
  }

  /** The member for this seat, with the store that answers when the change is made. */
  Member member() {
    return new Member(id, Incarnation.PRESENT, acceptor, role);
  }

  @Override
  public String toString() {
    String name = SitePath.prefix(site()) + id;
    if (!isProcess()) {
      return name + "@" + SitePath.without(acceptor) + (role == Role.AUXILIARY ? IDLE : "");
    }
    return name + "@" + acceptor.getAuthority()
        + (role == Role.ACCEPTOR ? "" : "=" + role.name().toLowerCase(Locale.ROOT));
  }
}
