package io.synod.testkit.simulator.machine;

import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.testkit.linearizability.Operation.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/** The simulator's own application: keys with numbers, and keys with growing text. */
final class KeyValueMachine implements StateMachine {
  private static final byte[] ABSENT = KeyValueRequest.encoded(null);

  /** By key; null if absent. Encoded, because the oracles take a snapshot every few commands. */
  private final byte[][] values = new byte[KeyValueRequest.KEYS][];

  @Override
  public byte[] apply(Context context, ByteBuffer command) {
    KeyValueRequest request = KeyValueRequest.read(command);
    Object before = KeyValueRequest.value(get(request.key()));
    Object after = after(before, request);
    values[request.key()] = after == null ? null : KeyValueRequest.encoded(after);
    return KeyValueRequest.encoded(switch (request.kind()) {
      case CAS -> Objects.equals(before, request.expected());
      case ADD -> after;
      case APPEND -> (long) ((String) after).length();
      case DELETE -> before != null;
      case READ, WRITE -> null;
    });
  }

  private byte[] get(int key) {
    return values[key] == null ? ABSENT : values[key];
  }

  private static Object after(Object before, KeyValueRequest request) {
    return switch (request.kind()) {
      case WRITE -> request.argument();
      case CAS -> Objects.equals(before, request.expected()) ? request.argument() : before;
      case ADD -> (before == null ? 0 : (Long) before) + (Long) request.argument();
      case APPEND -> (before == null ? "" : before) + (String) request.argument();
      case DELETE -> null;
      case READ -> before;
    };
  }

  @Override
  public byte[] query(ByteBuffer query) {
    KeyValueRequest request = KeyValueRequest.read(query);
    if (request.kind() != Kind.READ) {
      throw new IllegalArgumentException(request + " is not a query");
    }
    return get(request.key()).clone();
  }

  @Override
  public SnapshotContent snapshot() {
    int count = 0;
    int size = Integer.BYTES;
    for (byte[] value : values) {
      if (value != null) {
        count++;
        size += 2 * Integer.BYTES + value.length;
      }
    }
    ByteBuffer view = ByteBuffer.allocate(size).putInt(count);
    for (int key = 0; key < values.length; key++) {
      if (values[key] != null) {
        view.putInt(key).putInt(values[key].length).put(values[key]);
      }
    }
    return out -> out.write(view.array());
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    Arrays.fill(values, null);
    ByteBuffer in = ByteBuffer.wrap(snapshot.readAllBytes());
    for (int left = in.getInt(); left > 0; left--) {
      int key = in.getInt();
      values[key] = new byte[in.getInt()];
      in.get(values[key]);
    }
  }
}
