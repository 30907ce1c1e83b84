package io.synod.tools.bench.typed;

import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** Counts the commands for each key, as fast as an application with bytes would. */
final class ByteCounters implements StateMachine {
  private final Map<String, Long> counts = new LinkedHashMap<>();

  @Override
  public byte[] apply(StateMachine.Context context, ByteBuffer command) {
    return bytes(counts.merge(key(command), 1L, Long::sum));
  }

  @Override
  public byte[] query(ByteBuffer query) {
    return bytes(counts.getOrDefault(key(query), 0L));
  }

  private static String key(ByteBuffer request) {
    byte[] key = new byte[request.remaining()];
    request.get(key);
    return new String(key, StandardCharsets.UTF_8);
  }

  private static byte[] bytes(long count) {
    return ByteBuffer.allocate(Long.BYTES).putLong(count).array();
  }

  @Override
  public SnapshotContent snapshot() {
    String[] keys = counts.keySet().toArray(String[]::new);
    Long[] values = counts.values().toArray(Long[]::new);
    return stream -> {
      DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream));
      out.writeInt(keys.length);
      for (int i = 0; i < keys.length; i++) {
        out.writeUTF(keys[i]);
        out.writeLong(values[i]);
      }
      out.flush();
    };
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(snapshot));
    counts.clear();
    for (int left = in.readInt(); left > 0; left--) {
      counts.put(in.readUTF(), in.readLong());
    }
  }
}
