package io.synod.api.model;

import io.synod.api.Internal;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One member of a configuration. The address of its acceptor is a URI whose scheme names the kind
 * of acceptor: {@code node://host:port} is a process; every other scheme is a passive acceptor.
 *
 * @param acceptor the address, followed by the {@link #site} if there is one. So a copy that is
 *     made from the four components keeps the site
 */
public record Member(NodeId id, Incarnation incarnation, URI acceptor, Role role) {
  private static final Pattern PASSWORD = Pattern.compile("(?i)(password=)[^;&]*");

  private static final Pattern HOST_PORT = Pattern.compile("[^@]+:[0-9]{1,5}");

  /** Refuses missing parts. */
  public Member {
    Objects.requireNonNull(id, "id");
    Objects.requireNonNull(incarnation, "incarnation");
    Objects.requireNonNull(acceptor, "acceptor");
    Objects.requireNonNull(role, "role");
    boolean process = isProcess(acceptor);
    if (process ? role == Role.PASSIVE : role != Role.PASSIVE && role != Role.AUXILIARY) {
      throw new IllegalArgumentException(id + " at " + acceptor + " cannot have the role " + role
          + ": a process has an address node://host:port, a passive acceptor another one");
    }
  }

  private static boolean isProcess(URI acceptor) {
    return "node".equals(acceptor.getScheme());
  }

  /** Whether the member is a process, and no passive acceptor. */
  public boolean isProcess() {
    return isProcess(acceptor);
  }

  /**
   * Where the acceptor is reached: {@link #acceptor} without the site.
   *
   * @hidden
   */
  @Internal
  public URI address() {
    return SitePath.without(acceptor);
  }

  /**
   * What can fail together with this member: one name, such as {@code eu}, or two with a slash
   * between them, such as {@code eu/a}. Either all acceptors of a configuration have a site with
   * equally many names, or none has one.
   */
  public Optional<String> site() {
    return SitePath.of(acceptor);
  }

  /** The address, without any password in it. */
  public String displayAddress() {
    return isProcess() ? acceptor.getAuthority()
        : PASSWORD.matcher(address().toString()).replaceAll("$1***");
  }

  /**
   * Whether the address has the form host:port; true for passive acceptors, which have other
   * addresses.
   */
  boolean isReachable() {
    String address = acceptor.getRawAuthority();
    return !isProcess() || address != null && HOST_PORT.matcher(address).matches();
  }

  /**
   * Whether {@code store} is the store of this member: the one named, or the first under its id.
   *
   * @param firstStore whether {@code store} is known to be the first under its id
   */
  public boolean isStore(Incarnation store, boolean firstStore) {
    return incarnation.equals(Incarnation.FIRST_STORE) ? firstStore : incarnation.equals(store);
  }

  /** A process of the configuration file, at {@code host:port}. */
  public static Member initial(String id, String hostPort) {
    URI address = URI.create("node://" + hostPort);
    return new Member(NodeId.of(id), Incarnation.FIRST_STORE, address, Role.ACCEPTOR);
  }

  /** @deprecated Use {@link #displayAddress}. */
  @Deprecated
  public String place() {
    return displayAddress();
  }

  /** @deprecated Use {@link #initial}. */
  @Deprecated
  public static Member founding(String id, String address) {
    return initial(id, address);
  }
}
