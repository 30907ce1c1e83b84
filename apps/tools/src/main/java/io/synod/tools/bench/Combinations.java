package io.synod.tools.bench;

import static java.util.Map.entry;

import io.synod.commands.cli.CommandFailedException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Which options of {@code bench} exclude each other. */
final class Combinations {
  private static final Map<String, List<String>> EXCLUDED = Map.ofEntries(
      entry("--via redis", List.of("--tls", "--delay", "--think", "--reads", "--recovery",
          "--parts", "--peers", "--move", "--failover")),
      entry("--failover", List.of("--tls", "--delay", "--think", "--reads", "--recovery", "--parts",
          "--peers", "--move", "--baseline")),
      entry("--move", List.of("--tls", "--delay", "--think", "--reads", "--recovery", "--parts",
          "--baseline", "--via client")),
      entry("--peers", List.of("--reads", "--recovery", "--parts", "--baseline")),
      entry("--threads", List.of("--reads", "--recovery", "--parts", "--baseline", "--move",
          "--failover", "--bandwidth", "--typed", "--via redis")),
      entry("--rate", List.of("--reads", "--recovery", "--parts", "--baseline", "--move",
          "--failover", "--bandwidth", "--typed", "--via redis", "--think")),
      // Its proxies tell the senders apart by the handshake, which TLS hides.
      entry("--bandwidth", List.of("--tls", "--delay", "--peers", "--move", "--failover",
          "--via redis")),
      entry("--typed", List.of("--tls", "--delay", "--think", "--reads", "--recovery", "--parts",
          "--peers", "--move", "--failover", "--baseline", "--bandwidth", "--via client",
          "--via redis")),
      entry("--sites", List.of("--tls", "--delay", "--peers", "--move", "--failover", "--via redis",
          "--threads", "--rate", "--typed", "--recovery")),
      entry("--parts", List.of("--reads", "--baseline")),
      entry("--reads", List.of("--via client")));

  private Combinations() {}

  static void check(Set<String> given) {
    for (String option : given) {
      for (String other : EXCLUDED.getOrDefault(option, List.of())) {
        if (given.contains(other)) {
          throw CommandFailedException.usage(option + " cannot be combined with " + other);
        }
      }
    }
  }
}
