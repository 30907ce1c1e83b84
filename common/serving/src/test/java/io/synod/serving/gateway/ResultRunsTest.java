package io.synod.serving.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.Result;
import io.synod.api.message.ClientMessage.Results;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.codec.KryoCodec;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResultRunsTest {
  private static Result applied(long session, long sequence, long instance, int bytes) {
    return new Result(
        session, sequence, new Outcome.Applied(InstanceId.of(instance), new byte[bytes]));
  }

  private static Stream<ClientMessage> split(ClientMessage message) {
    return message instanceof Results run
        ? IntStream.range(0, run.results().size()).mapToObj(run::at) : Stream.of(message);
  }

  @Test
  void joinsOnlyShortConsecutiveResultsOfOneSessionAndInstance() {
    List<ClientMessage> replies = List.of(
        applied(1, 1, 5, 0), applied(1, 2, 5, 128), applied(1, 3, 6, 1), applied(2, 4, 6, 2),
        applied(2, 6, 6, 3), applied(2, 7, 6, 129), new ClientMessage.Pong(), applied(2, 8, 6, 4),
        new Result(2, 9, new Outcome.ResultDropped(InstanceId.of(6), "too large")));
    List<ClientMessage> joined = ResultRuns.join(replies);
    assertThat(joined).hasSize(replies.size() - 1);
    assertThat(joined.stream().flatMap(ResultRunsTest::split).toList())
        .usingRecursiveComparison().isEqualTo(replies);
    assertThat(joined.stream().mapToLong(ClientMessage::size).sum())
        .isEqualTo(replies.stream().mapToLong(ClientMessage::size).sum());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 127, 128})
  void eachMessageFitsIntoTheSmallestFrame(int bytes) {
    long large = 1L << 50;
    KryoCodec codec = new KryoCodec();
    assertThat(ResultRuns.join(IntStream.range(0, 5_000)
        .<ClientMessage>mapToObj(i -> applied(large, large + i, large, bytes)).toList()))
        .hasSizeLessThan(200).allMatch(run -> codec.encodeClient(run).remaining() <= 4_096);
  }
}
