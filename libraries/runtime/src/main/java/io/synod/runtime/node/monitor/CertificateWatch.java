package io.synod.runtime.node.monitor;

import io.synod.api.transport.Transport;
import io.synod.runtime.config.NodeConfig;
import io.synod.security.KeyDirectory;
import io.synod.security.Keys;
import io.synod.security.SecuredTransports;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Reports on the certificate of a node, if it has one: in the log, and on request. The ports follow
 * the same files by the same rules, and say nothing. Any thread; no method blocks.
 */
public final class CertificateWatch {
  private final Optional<Keys> keys;
  private volatile Optional<String> ignored = Optional.empty();

  /** Reads the files. */
  public CertificateWatch(NodeConfig config) {
    keys = Keys.ofNode(config.settings(), config.node().name(), Keys.Reports.LOGGED);
  }

  /** Follows the files until the node has stopped. */
  public void followUntil(CompletionStage<?> stopped) {
    keys.ifPresent(own -> {
      own.follow();
      stopped.whenComplete((result, failure) -> own.stopFollowing());
    });
  }

  /** Before the start: notes it if that transport ignores the certificate. */
  public void offeredTo(Transport transport) {
    SecuredTransports.warning(transport).ifPresent(why -> ignored = Optional.of(why));
  }

  public boolean isIgnored() {
    return ignored.isPresent();
  }

  public Optional<Instant> end() {
    return keys.map(Keys::directory).map(KeyDirectory::end);
  }

  public Optional<String> warning() {
    return ignored.or(() -> keys.map(Keys::directory).flatMap(KeyDirectory::warning));
  }
}
