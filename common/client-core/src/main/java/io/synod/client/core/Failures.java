package io.synod.client.core;

import io.synod.api.transport.PeerAddress;
import io.synod.security.PlainText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The latest reason why each node did not serve the client, for outcomes and for the log. One for
 * each node, because a node that is down must not hide why another one refuses.
 */
final class Failures {
  private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int MAX_REASON_LENGTH = 600;

  private record Failure(String reason, long at) {}

  private final Map<PeerAddress, Failure> latest = new LinkedHashMap<>();
  private final long keptNanos;
  private final Consumer<String> log;
  private boolean logged;
  private long loggedAt;

  /** Reasons that are older than {@code keptNanos} are forgotten. */
  Failures(long keptNanos, Consumer<String> log) {
    this.keptNanos = keptNanos;
    this.log = log;
  }

  void add(PeerAddress node, String reason, long now) {
    forgetOld(now);
    String text = reason.contains(node.toString()) ? reason : node + ": " + reason;
    text = text.substring(0, Math.min(text.length(), MAX_REASON_LENGTH));
    latest.put(node, new Failure(PlainText.line(text), now));
  }

  /** {@code what}, followed by the reasons. */
  String explain(String what, long now) {
    forgetOld(now);
    return what + latest.values().stream().map(failure -> "; " + failure.reason())
        .collect(Collectors.joining());
  }

  /** All nodes have failed in a row. Logs the reasons, at most once a minute. */
  void allFailed(long now) {
    if (!logged || now - loggedAt >= QUIET_NANOS) {
      logged = true;
      loggedAt = now;
      log.accept(explain("no node serves this client, which keeps trying", now));
    }
  }

  private void forgetOld(long now) {
    latest.values().removeIf(failure -> now - failure.at() > keptNanos);
  }
}
