package io.synod.node.settings;

import io.synod.api.model.Configuration;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Quorums;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.QuorumTraits;
import java.util.Optional;

/**
 * Warns while the quorums of the active era protect less than the operator believes. A change is
 * checked before it is decided, but a jar or a file may have changed since. The node goes on,
 * because only a running cluster can change its quorums.
 */
final class ActiveQuorums {
  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final ConfigurationRules rules;
  private final boolean hosted;
  private Configuration checked;
  private Optional<String> warning = Optional.empty();

  ActiveQuorums(NodeContext context, ConfigurationSource configurations, ConfigurationRules rules,
      boolean hosted) {
    this.rules = rules;
    this.hosted = hosted;
    this.context = context;
    this.configurations = configurations;
  }

  Optional<String> warning() {
    Configuration active = configurations.activeConfiguration();
    if (!active.equals(checked)) {
      checked = active;
      warning = QuorumTraits.error(rules.quorums(), active)
          .map(error -> "acknowledged commands can be lost with the " + error
              + ". " + howToGet("majority"))
          .or(() -> rules.storageError(active).map(why -> why + ". Until then, this node does not"
              + " get its vote back after a restart, so the cluster tolerates one failure less"))
          .or(() -> rules.judge(active, active).inherited().stream().findFirst()
              .map(why -> rules.contradictsElection(active)
                  ? why + ". Meanwhile all elect with omega" : why))
          .or(() -> hosted ? Optional.empty() : ignoredKeys(active.quorum()));
    }
    return warning;
  }

  private Optional<String> ignoredKeys(String decided) {
    String ofFile = context.initialConfiguration().quorum();
    boolean ignored = !ofFile.equals(decided) && (hasKeys(ofFile)
        || hasKeys(decided) && Quorums.name(ofFile).equals(Quorums.name(decided)));
    return !ignored ? Optional.empty() : Optional.of("the keys of this node ask for the quorums "
        + ofFile + ", but the cluster uses " + decided + ". " + howToGet(ofFile)
        + ", or correct the keys");
  }

  private static boolean hasKeys(String spec) {
    return Quorums.parameters(spec).keySet().stream().anyMatch(name -> name.startsWith("synod."));
  }

  private String howToGet(String quorums) {
    return hosted ? "Run 'synod groups change NAME --quorum " + quorums + "' for this group"
        : "Run 'synod members quorum " + quorums + "' at this node while all members are up";
  }
}
