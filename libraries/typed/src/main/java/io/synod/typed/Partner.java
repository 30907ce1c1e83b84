package io.synod.typed;

import io.synod.api.model.InstanceId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.typed.codec.AllowedValues;
import io.synod.typed.codec.Announcement;
import io.synod.typed.commit.OwnFinisher;
import io.synod.typed.commit.Transactions;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * Another group, as the finisher of a replica reaches it. That group may have another state, in
 * which the same number means another record. So the finisher asks for its numbers first.
 */
final class Partner {
  private static final int FIRST = 100;
  private static final List<Integer> USUAL =
      IntStream.range(FIRST, FIRST + OwnFinisher.TYPES.size()).boxed().toList();
  private static final Types<AnyState> OWN = types(USUAL);

  private final Types<?> application;
  private final ClusterAccess group;

  /** Types need a state. Without a field, they need no numbers for what is stored. */
  private record AnyState() implements Transactions.In {
    @Override
    public Transactions transactions() {
      return new Transactions();
    }
  }

  private Partner(Types<?> application, ClusterAccess group) {
    this.application = application;
    this.group = group;
  }

  /** A client for the commands of {@link OwnFinisher#TYPES}. */
  static TypedClient<? extends Transactions.In> client(Types<?> application, ClusterAccess group) {
    return new TypedClient<>(OWN, new Partner(application, group)::submit, group::read);
  }

  /** The answer to an {@link Announcement} as a query: the active version, and the numbers. */
  static byte[] describe(Types<?> types, int version) {
    ByteBuffer out = ByteBuffer.allocate(Short.BYTES + Integer.BYTES * USUAL.size());
    out.putShort((short) version);
    OwnFinisher.TYPES.forEach(wanted -> types.numbers().entrySet().stream()
        .filter(one -> one.getValue() == wanted).forEach(one -> out.putInt(one.getKey())));
    return out.hasRemaining() ? new byte[0] : out.array();
  }

  private static Types<AnyState> types(List<Integer> numbers) {
    int free = IntStream.iterate(1, n -> n + 1).filter(n -> !numbers.contains(n)).findFirst()
        .orElseThrow();
    Types<AnyState> all = Types.of(free, AnyState.class);
    for (int i = 0; i < numbers.size(); i++) {
      all = all.add(numbers.get(i), OwnFinisher.TYPES.get(i));
    }
    return all;
  }

  private CompletionStage<Outcome> submit(byte[] command) {
    byte[] question = OWN.encode(new Announcement("", 1, List.of()));
    return group.read(ReadMode.LINEARIZABLE, InstanceId.NONE, question).thenCompose(
        outcome -> submit(Requests.command(OWN, command), description(outcome)));
  }

  private static byte[] description(ReadOutcome outcome) {
    byte[] answer = Requests.answered(outcome).result();
    if (answer.length != Short.BYTES + Integer.BYTES * USUAL.size()) {
      throw new QueryFailedException(
          false, "it has no Transactions, or runs an earlier release of Synod");
    }
    return answer;
  }

  private CompletionStage<Outcome> submit(Command<?, ?> command, byte[] described) {
    ByteBuffer description = ByteBuffer.wrap(described);
    short version = description.getShort();
    Types<?> theirs = Arrays.equals(described, describe(application, version))
        ? application : types(USUAL.stream().map(any -> description.getInt()).toList());
    // A later version of their application may have added the block.
    byte[] encoded = ByteBuffer.wrap(theirs.encode(command)).putShort(version).array();
    return group.submit(encoded).thenApply(outcome -> {
      Object result = Requests.result(theirs, command, outcome);
      return new Outcome.Applied(((Outcome.Applied) outcome).instance(),
          OWN.use(codec -> codec.encodeResult(command, result, 1, AllowedValues.FULL)));
    });
  }
}
