package io.synod.testkit.mutation;

import io.synod.api.broadcast.ForwardingBroadcast;
import io.synod.api.broadcast.TotalOrderBroadcast.SubmitResult;
import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage.RequestReconfiguration;
import io.synod.api.message.StoreCheckMessage.LogState;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Reconfigure;
import io.synod.testkit.decorator.ForwardingEffects;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.ForwardingProcess;
import io.synod.testkit.simulator.NodeParts;
import io.synod.testkit.simulator.quorum.OwnQuorums;
import io.synod.testkit.simulator.run.operator.WithOperator;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Mutants that take what does not belong to their cluster. Only an operator's slip shows them. */
final class IdentityMutants {
  private IdentityMutants() {}

  static List<Mutant> all() {
    return List.of(
        mutant("stranger-taken", "there is no cluster id, and logs that are far apart are equal",
            "nothing of another cluster is taken over", IdentityMutants::withoutIdentity),
        mutant("second-cluster", "a node that is the only member hears no caller",
            "an empty node bootstraps no cluster while members of an existing one call it",
            IdentityMutants::deafWhileAlone),
        mutant("quorums-unchecked", "a change to the quorums of a plugin is not checked",
            "every read quorum meets every write quorum (Y, L)", IdentityMutants::unchecked),
        mutant("ready-too-early", "a restarted node is ready before it votes",
            "a rolling restart may stop the next member when this one is ready",
            IdentityMutants::readyAtOnce).in("vertical-paxos"));
  }

  private static Mutant mutant(String name, String meaning, String rule, Alteration alteration) {
    return new Mutant(name, meaning, rule, new WithOperator(alteration));
  }

  /** Only a landmark, the digest for a peer that is far behind, is sent without waiting. */
  private static NodeParts withoutIdentity(NodeParts parts) {
    return parts.effects(effects -> new ForwardingEffects(effects) {
      @Override
      public void sendNow(NodeId to, Message message) {
        if (!(message instanceof LogState)) {
          inner.sendNow(to, message);
        }
      }
    }).process(process -> new ForwardingProcess(process) {
      @Override
      public ClusterId cluster() {
        return ClusterId.NONE;
      }
    });
  }

  private static NodeParts readyAtOnce(NodeParts parts) {
    long honestFrom = parts.context().clock().nanos() + EventSimulator.SECOND;
    return parts.process(process -> new ForwardingProcess(process) {
      @Override
      public Optional<String> problem() {
        return inner.problem().filter(text -> parts.context().clock().nanos() >= honestFrom);
      }
    });
  }

  private static NodeParts deafWhileAlone(NodeParts parts) {
    List<NodeId> alone = List.of(parts.context().self());
    return parts.process(process -> new ForwardingProcess(process) {
      @Override
      public void onMessage(NodeId from, Message message) {
        boolean ofAnother = message instanceof Labeled labeled && labeled.cluster().isKnown();
        if (!ofAnother || !eras().configurations().get(eras().active()).ids().equals(alone)) {
          inner.onMessage(from, message);
        }
      }
    });
  }

  /** The leader checks harmless quorums in place of the wanted ones, and proposes the latter. */
  private static NodeParts unchecked(NodeParts parts) {
    AtomicBoolean exchanged = new AtomicBoolean();
    return parts.process(MutationPoints.received(message -> {
      if (!(message instanceof RequestReconfiguration request)) {
        return message;
      }
      exchanged.set(request.wanted().quorum().equals(OwnQuorums.DISJOINT));
      return !exchanged.get() ? request : new RequestReconfiguration(
          request.number(), request.expected(), request.wanted().quorum(OwnQuorums.SOUND));
    })).broadcast(broadcast -> new ForwardingBroadcast(broadcast) {
      @Override
      public SubmitResult reconfigure(Reconfigure change) {
        return inner.reconfigure(!exchanged.get() ? change
            : new Reconfigure(
                change.expected(), change.configuration().quorum(OwnQuorums.DISJOINT)));
      }
    });
  }
}
