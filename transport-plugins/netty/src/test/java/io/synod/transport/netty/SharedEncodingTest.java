package io.synod.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.synod.api.message.BroadcastMessage.SnapshotChunk;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.api.transport.MessageCodec;
import io.synod.codec.KryoCodec;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A message to several peers is encoded once, and a large one is stored once. */
class SharedEncodingTest {
  private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
  private final KryoCodec codec = new KryoCodec();
  private int encodings;

  private MessageCodec counting() {
    return (MessageCodec) Proxy.newProxyInstance(
        getClass().getClassLoader(), new Class<?>[] {MessageCodec.class}, (self, method, args) -> {
          encodings++;
          return method.invoke(codec, args);
        });
  }

  @Test
  void aMessageToSeveralPeersIsEncodedOnceWithoutLeaks() throws Exception {
    BatchEncoder encoder = new BatchEncoder(counting(), allocator);
    for (int size : new int[] {10, 1_000_000}) {
      encodings = 0;
      Message message = new SnapshotChunk(InstanceId.FIRST, 1, 0, new byte[size]);
      List<FrameBatch> batches = List.of(new FrameBatch(), new FrameBatch(), new FrameBatch());
      for (FrameBatch batch : batches) {
        encoder.encode(message);
        encoder.addTo(batch);
      }
      assertThat(encodings).isEqualTo(1);
      assertThat(allocator.metric().usedDirectMemory()).isLessThan(size + 200_000L);
      encoder.forget();
      for (FrameBatch batch : batches) {
        assertHolds(batch, List.of(message));
      }
      assertThat(allocator.metric().usedDirectMemory()).isZero();
    }
  }

  @Test
  void smallAndLargeMessagesKeepTheirOrder() throws Exception {
    BatchEncoder encoder = new BatchEncoder(codec, allocator);
    List<Message> messages = new ArrayList<>();
    FrameBatch batch = new FrameBatch();
    for (int i = 0; i < 100; i++) {
      messages.add(
          new SnapshotChunk(InstanceId.FIRST, i, 0, new byte[i % 3 == 0 ? 9_000 : i * 40]));
      encoder.encode(messages.get(i));
      encoder.addTo(batch);
    }
    encoder.forget();
    assertHolds(batch, messages);
    assertThat(allocator.metric().usedDirectMemory()).isZero();
  }

  @Test
  void valuesArriveUnchangedWhereverThePiecesOfTheFrameEnd() throws Exception {
    Random random = new Random(1);
    List<Value> values = new ArrayList<>();
    for (int size : new int[] {5_000, 10, 126_000, 300_000, 20, 4_096}) {
      byte[] bytes = new byte[size];
      random.nextBytes(bytes);
      bytes[0] = (byte) Value.Kind.BATCH.ordinal();
      values.add(Value.of(bytes));
    }
    Message message = new Accept(Ballot.BOTTOM, InstanceId.FIRST, values, InstanceId.NONE);
    BatchEncoder encoder = new BatchEncoder(codec, allocator);
    FrameBatch batch = new FrameBatch();

    int length = encoder.encode(message);
    encoder.addTo(batch);
    encoder.forget();

    assertThat(batch.size()).isEqualTo(Integer.BYTES + length);
    assertThat(decoded(batch)).containsExactly(message);
  }

  @Test
  void unsentMessagesAreReleased() {
    BatchEncoder encoder = new BatchEncoder(codec, allocator);
    FrameBatch batch = new FrameBatch();
    for (int size : new int[] {5, 50_000, 7}) {
      encoder.encode(new SnapshotChunk(InstanceId.FIRST, 1, 0, new byte[size]));
      encoder.addTo(batch);
    }
    encoder.forget();
    batch.release();
    assertThat(allocator.metric().usedDirectMemory()).isZero();
  }

  @Test
  void sharedBuffersAreReadOnly() {
    BatchEncoder encoder = new BatchEncoder(codec, allocator);
    FrameBatch batch = new FrameBatch();
    encoder.encode(new SnapshotChunk(InstanceId.FIRST, 1, 0, new byte[FrameBatch.SMALL]));
    encoder.addTo(batch);
    encoder.forget();
    EmbeddedChannel channel = new EmbeddedChannel();
    batch.writeTo(channel);
    ByteBuf sent = channel.readOutbound();
    assertThat(sent.isReadOnly()).isTrue();
    sent.release();
  }

  /** Without a rule for arrays, the comparison would visit each byte by reflection. */
  private void assertHolds(FrameBatch batch, List<Message> messages) throws Exception {
    assertThat(decoded(batch)).usingRecursiveComparison()
        .withEqualsForType(Arrays::equals, byte[].class).isEqualTo(messages);
  }

  private List<Message> decoded(FrameBatch batch) throws Exception {
    EmbeddedChannel channel = new EmbeddedChannel();
    batch.writeTo(channel);
    ByteBuffer all = ByteBuffer.allocate((int) batch.size());
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      ByteBuffer piece = all.slice(all.position(), part.readableBytes());
      part.readBytes(piece);
      all.position(all.position() + piece.capacity());
      part.release();
    }
    all.flip();
    List<Message> messages = new ArrayList<>();
    while (all.hasRemaining()) {
      int length = all.getInt();
      messages.add(codec.decode(all.slice(all.position(), length)));
      all.position(all.position() + length);
    }
    return messages;
  }
}
