package io.synod.runtime.node;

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
final class CertificateWatch {
  private final Optional<Keys> keys;

  /** Reads the files. */
  CertificateWatch(NodeConfig config) {
    keys = Keys.ofNode(config.settings(), config.node().name(), Keys.Reports.LOGGED);
  }

  /** Follows the files until the node has stopped. */
  void followUntil(CompletionStage<?> stopped) {
    keys.ifPresent(own -> {
      own.follow();
      stopped.whenComplete((result, failure) -> own.stopFollowing());
    });
  }

  Optional<Instant> end() {
    return keys.map(Keys::directory).map(KeyDirectory::end);
  }

  Optional<String> warning() {
    return keys.map(Keys::directory).flatMap(KeyDirectory::warning);
  }
}
