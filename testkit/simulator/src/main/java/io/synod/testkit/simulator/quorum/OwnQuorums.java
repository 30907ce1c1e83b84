package io.synod.testkit.simulator.quorum;

import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.testkit.simulator.Variant;
import java.util.List;
import java.util.function.Function;

/** Quorum plugins as users write them: a right one, and one that has {@code >=} for {@code >}. */
public record OwnQuorums(String name, int beyondHalf) implements Plugins.Quorum {
  public static final String SOUND = "more-than-half";
  public static final String DISJOINT = "at-least-half";

  /** The variant with both in its directory of plugins. */
  public static Variant installed(Variant variant) {
    return with(variant, name -> switch (name) {
      case SOUND -> new OwnQuorums(name, 1);
      case DISJOINT -> new OwnQuorums(name, 0);
      default -> variant.otherQuorums().apply(name);
    });
  }

  /** The variant of a node that lacks them. */
  public static Variant uninstalled(Variant variant) {
    return with(variant, name -> {
      if (variant.otherQuorums().apply(name) instanceof OwnQuorums) {
        throw new IllegalArgumentException("no quorum plugin is named '" + name + "'");
      }
      return variant.otherQuorums().apply(name);
    });
  }

  private static Variant with(Variant v, Function<String, Plugins.Quorum> others) {
    return new Variant(v.name(), v.passive(), v.register(), v.consensus(), v.election(),
        v.broadcast(), v.quorum(), v.reconfig(), others, v.settings());
  }

  @Override
  public String description() {
    return "half of the acceptors, rounded down, and " + beyondHalf + " more";
  }

  @Override
  public QuorumSystem create(List<NodeId> acceptors, Settings settings) {
    return new AllBut(acceptors, acceptors.size() - acceptors.size() / 2 - beyondHalf);
  }
}
