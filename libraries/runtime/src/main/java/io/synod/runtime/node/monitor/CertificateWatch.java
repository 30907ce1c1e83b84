package io.synod.runtime.node.monitor;

import io.synod.runtime.config.NodeConfig;
import io.synod.security.KeyDirectory;
import io.synod.security.Keys;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Reports on the certificate of a node, if it has one: in the log, and on request. The ports follow
 * the same files by the same rules, and say nothing. Any thread; no method blocks.
 */
public final class CertificateWatch {
  private final Optional<Keys> keys;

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

  public Optional<Instant> end() {
    return keys.map(Keys::directory).map(KeyDirectory::end);
  }

  public Optional<String> warning() {
    return keys.map(Keys::directory).flatMap(KeyDirectory::warning);
  }
}
