package io.synod.testkit.mutation;

import io.synod.api.message.ClientMessage;
import io.synod.testkit.simulator.workload.ClientParts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Mutants of the client and of the gateway that answers it. */
final class ClientMutants {
  private ClientMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant("client-renumbers", "a client gives new numbers to the commands that it repeats",
            "a command keeps its number in its session",
            new ClientParts(ClientMutants::renumbering, UnaryOperator.identity())),
        new Mutant("refused-as-not-applied",
            "a gateway that refuses a command says that it was never applied",
            "only the log knows whether an earlier copy of a command was applied",
            new ClientParts(UnaryOperator::identity, ClientMutants::notApplied)));
  }

  private static UnaryOperator<ClientMessage> renumbering() {
    Map<Long, Long> sent = new HashMap<>();
    return message -> {
      if (!(message instanceof ClientMessage.Submit submit)) {
        return message;
      }
      long count = submit.commands().size();
      long first = sent.merge(submit.session(), count, Long::sum) - count + 1;
      return new ClientMessage.Submit(
          submit.session(), first, submit.answered(), submit.commands());
    };
  }

  private static ClientMessage notApplied(ClientMessage answer) {
    return answer instanceof ClientMessage.Refusal refusal && refusal.session() != 0
        && refusal.kind() != ClientMessage.Refusal.Kind.SESSION_EXPIRED
        ? ClientMessage.Refusal.expiredBefore(refusal.session(), refusal.about()) : answer;
  }
}
