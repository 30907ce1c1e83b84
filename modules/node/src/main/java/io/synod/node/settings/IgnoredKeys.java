package io.synod.node.settings;

import io.synod.api.model.Configuration;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Slot;
import io.synod.node.store.InitialSettingsCheck;
import io.synod.reconfig.ChangeSettings;
import io.synod.reconfig.rules.Suspension;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Warns about keys of the file that have no effect, because the cluster has decided otherwise. */
final class IgnoredKeys {
  private final NodeContext context;
  private final Map<String, String> warned = new TreeMap<>();

  IgnoredKeys(NodeContext context) {
    this.context = context;
  }

  /** Only at the start, because who changes the members knows that the file is behind. */
  void members(Configuration active) {
    if (!namesNoCluster()) {
      compare("synod.members", text(context.initialConfiguration()), text(active));
    }
  }

  /** Such a file is right for every era. */
  private boolean namesNoCluster() {
    return !context.settings().get(ChangeSettings.BOOTSTRAP)
        && context.initialConfiguration().ids().equals(List.of(context.self()));
  }

  /** Warns once for each decided value. */
  void quorumAndMode(Configuration active) {
    Configuration file = context.initialConfiguration();
    if (namesNoCluster()) {
      return;
    }
    compare(Slot.QUORUM.key(), file.quorum(), active.quorum());
    if (file.mode().isPresent() && active.mode().isPresent()) {
      compare(Slot.CONSENSUS.key(), file.mode().get().label(), active.mode().get().label());
    }
  }

  void compare(String key, String given, String decided) {
    if (!decided.equals(warned.put(key, decided)) && !decided.equals(given)) {
      context.log().warn(key + " = " + given + " is ignored, because the cluster has decided "
          + decided + ". Write that into the configuration, or change the cluster with"
          + " 'synod members'");
    }
  }

  /** A suspended member is an acceptor for its operator. */
  private static String text(Configuration configuration) {
    return Suspension.lifted(configuration).members().stream().map(InitialSettingsCheck::text)
        .collect(Collectors.joining(","));
  }
}
