package io.synod.storage.etcd;

import io.synod.api.plugin.Settings;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.concurrent.atomic.AtomicBoolean;

/** One member of etcd, and the login there. One thread. */
final class EtcdMember {
  private final JsonApi gateway;
  private final String user;
  private final String password;
  /** Common to all members. A gateway resets a long request instead of saying why it refuses. */
  private final AtomicBoolean certificateRefused;
  private String token = "";

  /** May be sent more than once. */
  interface Request<T> {
    T send(EtcdApi api, String token) throws IOException;
  }

  EtcdMember(HttpClient http, String endpoint, Settings settings,
      AtomicBoolean certificateRefused) {
    this.gateway = new JsonApi(http, endpoint, settings.get(EtcdPlugin.TIMEOUT));
    this.certificateRefused = certificateRefused;
    this.user = settings.get(EtcdPlugin.USER);
    this.password = settings.get(EtcdPlugin.PASSWORD);
  }

  String endpoint() {
    return gateway.endpoint();
  }

  <T> T ask(Request<T> request) throws IOException {
    if (!certificateRefused.get() || !endpoint().regionMatches(true, 0, "https:", 0, 6)) {
      try {
        return loggedIn(gateway, request);
      } catch (JsonApi.CertificateRefused e) {
        certificateRefused.set(true);
      }
    }
    return loggedIn(new GrpcApi(gateway.http(), endpoint(), gateway.timeout()), request);
  }

  /**
   * A token ends with time, with a restart of the member, and when users or roles change. Releases
   * of etcd report this in different ways, so each refusal causes one new login.
   */
  private <T> T loggedIn(EtcdApi api, Request<T> request) throws IOException {
    if (!token.isEmpty()) {
      try {
        return request.send(api, token);
      } catch (EtcdApi.Refusal e) {
        token = "";
      }
    }
    if (!user.isEmpty()) {
      String issued = api.authenticate(user, password);
      if (!issued.matches("\\p{Graph}+")) {
        throw new IOException("the answer to the login has no token");
      }
      token = issued;
    }
    return request.send(api, token);
  }
}
