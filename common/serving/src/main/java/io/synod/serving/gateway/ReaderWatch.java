package io.synod.serving.gateway;

import java.util.concurrent.TimeUnit;

/** Finds out whether a client reads its answers. For one thread at a time. */
public final class ReaderWatch {
  private static final long LOOKS_IN_A_ROW_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private long taken;
  private long takenNanos;
  private long lookedNanos;

  /**
   * Whether the client has received nothing for long although answers wait, according to several
   * calls in a row.
   *
   * @param takenNow the bytes that it has received so far
   */
  public boolean doesNotRead(long takenNow, long unsent, long now) {
    boolean firstLook = now - lookedNanos > LOOKS_IN_A_ROW_NANOS;
    if (firstLook || takenNow != taken || unsent == 0) {
      taken = takenNow;
      takenNanos = now;
    }
    lookedNanos = now;
    return now - takenNanos >= SILENT_NANOS;
  }

  /** For the log, when the connection of such a client is closed. */
  public static String warning(long unsent, long unsentOfAll) {
    return "closes the connection of a client that does not read: " + unsent + " bytes wait for it,"
        + " and " + unsentOfAll + " bytes for all clients. The client should read its answers, or"
        + " request less at once";
  }
}
