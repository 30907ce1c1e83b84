package io.synod.legacy;

import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * What precedes the state of the application in snapshot content 2. It has no digests of the log.
 * A snapshot within an {@link OldLog} is also written in this format.
 *
 * @param applied the last instance of the snapshot
 * @param timeMillis the log time there
 */
public record OldSnapshot(
    InstanceId applied, long timeMillis, KnownConfigurations eras, OldLog log) {
  private static final int VERSION = 2;

  /**
   * Whether a snapshot up to {@code last} with these first 12 bytes has this format. Later
   * content begins with the first instance (8 bytes) and the number (4) of its digests. That can
   * look like the version, but is then never followed by {@code last}.
   */
  public static boolean beginsWith(byte[] start, InstanceId last) {
    ByteBuffer in = ByteBuffer.wrap(start);
    return in.getInt() == VERSION && in.getLong() == last.number();
  }

  /** Reads what follows the bytes that {@link #beginsWith} has recognized. */
  public static OldSnapshot readFrom(DataInputStream in, InstanceId last, long sessionTimeoutMillis)
      throws IOException {
    return new OldSnapshot(last, in.readLong(),
        KnownConfigurations.readFrom(in), OldLog.readFrom(in, sessionTimeoutMillis));
  }

  /** Writes all of it, from the first byte. */
  public void writeTo(DataOutputStream out) throws IOException {
    out.writeInt(VERSION);
    out.writeLong(applied.number());
    out.writeLong(timeMillis);
    eras.writeTo(out);
    log.writeTo(out);
  }
}
