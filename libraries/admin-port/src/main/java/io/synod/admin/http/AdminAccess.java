package io.synod.admin.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.security.ClientCertificate;
import io.synod.security.Role;
import io.synod.security.SecuritySettings;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;

/**
 * Decides who may use the admin port: everybody if the port is open, otherwise those with a
 * certificate, a password or the token. Reading needs the role {@link Role#READ}, everything else
 * the role {@link Role#ADMIN}. Thread-safe.
 */
public final class AdminAccess {
  private static final String BEARER = "Bearer ";
  private static final String BASIC = "Basic ";

  private final boolean open;
  private final String token;
  private final PortSecurity security;

  AdminAccess(boolean open, String token, PortSecurity security) {
    this.open = open;
    this.token = token;
    this.security = security;
  }

  /**
   * The reason to reject a request; empty if it is allowed.
   *
   * @param certificate that of the client, if it has one
   */
  Optional<AdminResponse> rejected(HttpRequest request, Optional<ClientCertificate> certificate) {
    return open ? Optional.empty() : requiredRole(request.method().name(), request.uri())
        .flatMap(needed -> lacking(needed, request, certificate));
  }

  /** The role that a request needs at a port that is not open; empty if everybody may send it. */
  public static Optional<Role> requiredRole(String method, String uri) {
    return RequestCheck.isProbe(uri) ? Optional.empty()
        : Optional.of(method.equals(HttpMethod.GET.name()) ? Role.READ : Role.ADMIN);
  }

  private Optional<AdminResponse> lacking(
      Role needed, HttpRequest request, Optional<ClientCertificate> certificate) {
    Optional<Role> role = hasToken(request)
        ? Optional.of(Role.ADMIN) : certificate.flatMap(security::roleOf)
            .or(() -> withPassword(request));
    if (role.isEmpty() && certificate.isPresent()) {
      return Optional.of(
          AdminResponse.error(HttpResponseStatus.UNAUTHORIZED, certificate.get().refusal()));
    }
    if (role.isEmpty()) {
      return Optional.of(AdminResponse.error(HttpResponseStatus.UNAUTHORIZED, "this port needs the"
          + " certificate of a user (--keys), the name and password of a user in "
          + SecuritySettings.USERS.key() + ", or the token in " + AdminSettings.TOKEN.key()
          + " (header Authorization: Bearer …)"));
    }
    return role.get().includes(needed) ? Optional.empty()
        : Optional.of(AdminResponse.error(HttpResponseStatus.FORBIDDEN, "this needs the role "
            + needed.label() + ", but this user has the role " + role.get().label()));
  }

  private Optional<Role> withPassword(HttpRequest request) {
    return security.accounts().flatMap(users -> nameAndPassword(request).flatMap(user ->
        users.logIn(user[0], user[1].getBytes(StandardCharsets.UTF_8)).get()));
  }

  private static Optional<String[]> nameAndPassword(HttpRequest request) {
    String given = request.headers().get(HttpHeaderNames.AUTHORIZATION, "");
    if (!given.startsWith(BASIC)) {
      return Optional.empty();
    }
    try {
      return Optional.of(new String(Base64.getDecoder().decode(given.substring(BASIC.length())),
          StandardCharsets.UTF_8).split(":", 2)).filter(user -> user.length == 2);
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // not Base64
    }
  }

  /** Browsers cannot send a token, so it is also accepted as the password of any name. */
  private boolean hasToken(HttpRequest request) {
    String given = request.headers().get(HttpHeaderNames.AUTHORIZATION, "");
    return given.startsWith(BEARER) ? isToken(given.substring(BEARER.length()))
        : nameAndPassword(request).filter(user -> isToken(user[1])).isPresent();
  }

  private boolean isToken(String given) {
    return !token.isEmpty() && MessageDigest.isEqual(
        given.getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8));
  }
}
