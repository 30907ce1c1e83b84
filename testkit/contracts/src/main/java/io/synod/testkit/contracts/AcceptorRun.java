package io.synod.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.Nack;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.message.RegisterMessage.Request;
import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Vote;
import java.util.TreeMap;

/** Follows one acceptor and records what it has promised by its answers. */
final class AcceptorRun {
  private final AcceptorHarness bench;
  private final boolean stable;
  private final TreeMap<Long, Vote> acknowledged = new TreeMap<>();
  private final TreeMap<Long, Vote> asked = new TreeMap<>();
  /** The ballot whose 1c the acceptor has stored last; it refuses another 1a of this ballot. */
  private Ballot started;
  private int restarts;
  private Ballot promised = Ballot.BOTTOM;
  private Ballot ballotOfAsked = Ballot.BOTTOM;

  AcceptorRun(AcceptorHarness bench, boolean stable) {
    this.bench = bench;
    this.stable = stable;
  }

  /** Executes one request, if {@code restart} after a restart. */
  void step(Request request, boolean restart) {
    if (restart && stable) {
      if (++restarts % 2 == 0) {
        bench.compact(InstanceId.NONE);
      }
      bench.restart();
    }
    assertThat(bench.acceptor().promised()).as("promise before %s", request)
        .isGreaterThanOrEqualTo(promised);
    if (request instanceof Accept accept) {
      remember(accept);
    }
    for (AcceptorHarness.Answer answer : bench.ask(request)) {
      judge(request, answer.reply());
    }
  }

  private void remember(Accept accept) {
    if (!accept.ballot().equals(ballotOfAsked)) {
      ballotOfAsked = accept.ballot();
      asked.clear();
    }
    asked.put(accept.first().number(),
        new Vote(accept.first(), accept.ballot(), accept.values().get(0)));
  }

  private void judge(Request request, Reply reply) {
    assertThat(reply.incarnation()).as("the store in %s", reply).isEqualTo(AcceptorHarness.STORE);
    if (reply instanceof Nack nack) {
      if (!(request instanceof Prepare && request.ballot().equals(started))) {
        assertThat(nack.promised()).isGreaterThan(nack.ballot());
      }
      return;
    } else if (reply instanceof BallotStarted) {
      started = reply.ballot();
    }
    assertThat(reply.ballot()).as("%s after a promise of %s", reply, promised)
        .isGreaterThanOrEqualTo(promised);
    promised = reply.ballot();
    if (reply instanceof Accepted accepted) {
      asked.headMap(accepted.upTo().number(), true).forEach((instance, vote) -> {
        if (vote.ballot().equals(accepted.ballot())) {
          acknowledged.put(instance, vote);
        }
      });
    } else if (reply instanceof Promise promise) {
      assertThat(promise.votes()).allMatch(vote -> vote.ballot().before(promise.ballot()));
      assertThat(promise.votes()).as("%s hides no acknowledged vote", promise)
          .allMatch(vote -> notLower(vote, acknowledged.get(vote.instance().number())));
      acknowledged.keySet().forEach(instance -> assertThat(promise.votes())
          .as("votes at acknowledged instances")
          .anyMatch(vote -> vote.instance().number() == instance));
    }
  }

  private static boolean notLower(Vote reported, Vote known) {
    return known == null || !reported.ballot().before(known.ballot());
  }
}
