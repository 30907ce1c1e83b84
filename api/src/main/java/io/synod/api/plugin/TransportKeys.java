package io.synod.api.plugin;

import io.synod.api.model.NodeId;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;

/**
 * The certificate of a node or client and the authorities that it trusts, for a transport that
 * declares TLS as its {@link Authentication}. They come from {@code synod.keys} or from the
 * application's managers, and follow renewals. Only Synod implements this. Thread-safe.
 */
public interface TransportKeys {
  /**
   * The keys in the settings that {@link Plugins.TransportPlugin#node} or {@code client} has got;
   * empty if there are no certificates. Call it before that method returns: a transport that has
   * not asked for them counts as one without TLS.
   */
  static Optional<TransportKeys> of(Settings settings) {
    return KeysOffer.in(settings).map(KeysOffer::take);
  }

  /** Creates the sockets or engines of both sides. Handshakes may read files, and so block. */
  SSLContext context();

  /** To be set on each socket or engine: TLS 1.3, and a certificate from both sides. */
  SSLParameters parameters();

  /**
   * Whether the other side has shown the certificate of this node. Check it before a message is
   * sent to a peer or delivered from it, because users have trusted certificates too.
   */
  boolean isNode(SSLSession session, NodeId node);

  /**
   * False with {@code synod.security = mixed}. The transport must then also accept and open
   * connections without TLS, or a running cluster cannot change to or from TLS.
   */
  boolean required();
}
