package io.synod.quorum;

import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Role;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import java.util.List;

/**
 * The quorums {@code cheap} (Lamport and Massa, Cheap Paxos): majorities over m main acceptors and
 * the first m - 1 auxiliaries. So the main acceptors alone are a quorum, and as many of them may
 * fail as there are counted auxiliaries. The other layers send no messages to auxiliaries while all
 * main acceptors answer.
 */
public final class CheapPlugin implements Plugins.Quorum {
  /** The name in configurations. */
  public static final String NAME = "cheap";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "majorities of main acceptors and auxiliaries; auxiliaries vote only while a main"
        + " acceptor does not answer";
  }

  @Override
  public QuorumSystem create(List<NodeId> acceptors, Settings settings) {
    throw new IllegalArgumentException(slot().key() + " = " + NAME
        + " needs to know the roles of " + acceptors);
  }

  @Override
  public QuorumSystem create(Configuration configuration, Settings settings) {
    long mainAcceptors = configuration.members().stream().filter(CheapPlugin::isMain).count();
    long auxiliaries = configuration.acceptors().size() - mainAcceptors;
    long counting = Math.min(auxiliaries, mainAcceptors - 1);
    long[] weights = new long[configuration.acceptors().size()];
    long left = counting;
    int i = 0;
    for (NodeId id : configuration.acceptors()) {
      if (isMain(configuration.member(id).orElseThrow())) {
        weights[i] = 1;
      } else if (left > 0) {
        weights[i] = 1;
        left--;
      }
      i++;
    }
    if (mainAcceptors == 0) {
      throw new IllegalArgumentException(slot().key() + " = " + NAME
          + " needs at least one member with the role acceptor");
    }
    long needed = (mainAcceptors + counting) / 2 + 1;
    return new WeightedQuorums(configuration.acceptors(), weights, needed) {
      @Override
      public boolean expectsAuxiliaries() {
        return true;
      }
    };
  }

  private static boolean isMain(Member member) {
    return member.role() == Role.ACCEPTOR;
  }
}
