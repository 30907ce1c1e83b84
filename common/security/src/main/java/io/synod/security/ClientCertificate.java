package io.synod.security;

import io.synod.api.model.Configuration;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;

/**
 * What the certificate of a client claims. That it is signed does not yet give a role: its user may
 * have been deleted since, or its node removed.
 *
 * @param listed whether its user had an account when it was made
 */
public record ClientCertificate(List<Identity> names, boolean listed) {
  /** The URI that marks the certificate of a user with an account. Earlier releases ignore it. */
  public static final String LISTED = "synod:listed";

  /** That of the other side of a TLS connection; it has no names if none was sent. */
  public static ClientCertificate ofPeer(SSLSession session) {
    return Identity.certificateOfPeer(session).map(ClientCertificate::of)
        .orElse(new ClientCertificate(List.of(), false));
  }

  /** The claims of this certificate. */
  public static ClientCertificate of(X509Certificate certificate) {
    return new ClientCertificate(
        Identity.in(certificate), Identity.uris(certificate).contains(LISTED));
  }

  /**
   * The highest role that it gives at this moment; empty if it gives none.
   *
   * @param isMember whether the node with that id is this one, or a member of its cluster
   */
  public Optional<Role> role(Optional<Accounts> accounts, Predicate<String> isMember) {
    Optional<Role> highest = Optional.empty();
    for (Identity one : names) {
      Optional<Role> role = Optional.of(one.role());
      if (one.role() == Role.NODE) {
        role = isMember.test(one.name()) ? role : Optional.empty();
      } else if (accounts.isPresent()) {
        role = accounts.get().roleWithCertificate(one, listed);
      }
      if (role.isPresent() && (highest.isEmpty() || role.get().includes(highest.get()))) {
        highest = role;
      }
    }
    return highest;
  }

  /**
   * Whether the node with this id is a member. A passive acceptor is none: its disk server may have
   * a certificate of that name, but is never a client.
   */
  public static boolean isMember(String id, Configuration active) {
    return active.members().stream().anyMatch(one -> one.isProcess() && one.id().name().equals(id));
  }

  /** Why it gives no role, if {@link #role} is empty. */
  public String refusal() {
    if (names.isEmpty()) {
      return "the certificate of the caller names neither a user nor a node";
    }
    Identity first = names.get(0);
    return "the certificate of the caller is that of " + first.name() + (first.role() == Role.NODE
        ? ", which is not a member of the cluster: use that of a user ('synod keys user')"
        : ", who is not in " + SecuritySettings.USERS.key() + " of this node, or was deleted");
  }
}
