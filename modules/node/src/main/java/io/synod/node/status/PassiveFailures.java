package io.synod.node.status;

import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.PassiveAcceptors;
import io.synod.node.finding.Concerns;
import java.util.List;
import java.util.Optional;

/** Tells the diagnosis why passive acceptors cannot be used, in the words of their stores. */
public record PassiveFailures(ConfigurationSource configurations, PassiveAcceptors stores) {
  public void reportTo(Concerns concerns) {
    concerns.warning(this::text, "all passive acceptors can be read and written again");
    concerns.cause(this::text);
  }

  private Optional<String> text() {
    List<String> failures = configurations.activeConfiguration().passive().stream()
        .flatMap(member -> stores.failure(member.id())
            .map(reason -> "passive acceptor " + member.id() + " fails: " + reason).stream())
        .toList();
    return failures.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", failures));
  }
}
