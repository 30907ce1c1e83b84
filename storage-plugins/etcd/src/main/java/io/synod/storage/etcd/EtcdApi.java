package io.synod.storage.etcd;

import io.synod.api.passive.ConditionalStore.VersionedValue;
import java.io.IOException;
import java.util.Optional;

/** The requests to one member of etcd. An empty token means none. All methods block. */
interface EtcdApi {
  /** Logs in, and returns a token. */
  String authenticate(String user, String password) throws IOException;

  /** The value of a key, with the revision of its last change. */
  Optional<VersionedValue> get(String token, byte[] key) throws IOException;

  /** Writes if the key was last changed in this revision; returns the new revision if so. */
  Optional<String> putIf(String token, byte[] key, long revision, byte[] value) throws IOException;

  /** The member has answered, and has not carried out the request. */
  final class Refusal extends IOException {
    private static final long serialVersionUID = 1L;

    /** The reason may be empty: gRPC has it in trailers, which the JDK does not show. */
    Refusal(String what, String reason) {
      super(what + ": " + (reason.isEmpty() ? "check the user, the password and the permissions;"
          + " the log of etcd has the reason" : reason));
    }
  }
}
