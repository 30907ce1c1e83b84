package io.synod.figures;

import io.synod.figures.Answers.Ack;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The "preliminary protocol" of Bezerra's slides. Unlike in the basic protocol, a process keeps all
 * its votes, answers every NextBallot, and may conduct several ballots at once.
 */
final class PreliminarySynod implements Receiver {
  private record NextBallot(int b) {}

  private record BeginBallot(int b, Object val) {}

  private record Success(Object val) {}

  private final Channels channels;
  private final Consumer<Object> learn;
  private final TreeMap<Integer, Object> votes = new TreeMap<>();
  private final List<Answers> conducted = new ArrayList<>();
  private int highestAnswered;

  PreliminarySynod(Channels channels, Consumer<Object> learn) {
    this.channels = channels;
    this.learn = learn;
  }

  /** Phases 1a, 2a and 3a of a new ballot. */
  void initiate(Object proposal) {
    int b = conducted.size() * channels.n() + channels.self();
    Answers answers = new Answers();
    conducted.add(answers);
    channels.sendToAll(new NextBallot(b));
    answers.await(new NextBallot(b), channels::majority, () -> {
      Object val = Objects.requireNonNullElse(answers.valueOfHighest(), proposal);
      BeginBallot begin = new BeginBallot(b, val);
      channels.sendToAll(begin);
      answers.await(begin, channels::majority, () -> channels.sendToAll(new Success(val)));
    });
  }

  /** Phases 1b, 2b and 3b. LastVote and Voted are each an {@link Ack}. */
  @Override
  public void receive(int from, Object message) {
    if (message instanceof NextBallot m) {
      highestAnswered = Math.max(highestAnswered, m.b());
      int last = Objects.requireNonNullElse(votes.lowerKey(m.b()), 0);
      channels.send(from, new Ack(m, last, votes.get(last)));
    } else if (message instanceof BeginBallot m && m.b() >= highestAnswered) {
      votes.put(m.b(), m.val());
      channels.send(from, new Ack(m, 0, null));
    } else if (message instanceof Success m) {
      learn.accept(m.val());
    } else {
      conducted.forEach(answers -> answers.receive(from, message));
    }
  }
}
