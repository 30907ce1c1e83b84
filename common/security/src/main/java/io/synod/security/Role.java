package io.synod.security;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What a user or node may do. Each role may also do everything that the roles before it may do. */
public enum Role {
  /** May read the data and the state of the nodes. */
  READ,
  /** May change the data. */
  WRITE,
  /** May change the members, the leader and the limits. */
  ADMIN,
  /** Is a node of the cluster. */
  NODE;

  /** Whether this role may do what {@code needed} may do. */
  public boolean includes(Role needed) {
    return compareTo(needed) >= 0;
  }

  /** The name in lower case, as in certificates and files. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The role with this label. */
  public static Optional<Role> labelled(String label) {
    return Stream.of(values()).filter(role -> role.label().equals(label)).findFirst();
  }
}
