package io.synod.security;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.ObjectName;

/**
 * The file descriptors of a process. Connections leave a quarter of them free, because a node stops
 * if it cannot open a file. Thread-safe.
 */
public final class Descriptors {
  /** Static, because all nodes and ports of a process have one limit. */
  private static final Descriptors OF_PROCESS =
      new Descriptors(readLimit(), Descriptors::countOpen);

  private static final SafeLog LOG = SafeLog.of(Descriptors.class);
  /** Connections leave a quarter of the limit free, but no more than this. */
  private static final int MAX_RESERVE = 16_384;
  private static final long COUNT_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** Without a few connections, neither peers nor an operator would reach the process. */
  private static final int ALWAYS = 4;

  private final int limit;
  private final int reserve;
  private final LongSupplier open;
  private int connections;

  /** Those of the store, the peers and the application, at the last count. */
  private long others;
  private long nextCount = System.nanoTime();
  private long nextWarning = System.nanoTime();

  /** {@code open} counts all descriptors in use. */
  public Descriptors(int limit, LongSupplier open) {
    this.limit = limit;
    this.reserve = Math.min(limit / 4, MAX_RESERVE);
    this.open = open;
  }

  public static Descriptors ofProcess() {
    return OF_PROCESS;
  }

  public int limit() {
    return limit;
  }

  /** For one kind of connections, of which at most so many may be open. */
  public Quota quota(int most) {
    return new Quota(most);
  }

  /** A kind with few connections may use half of the reserve, so that no other locks it out. */
  private boolean hasRoomBeside(int ofSameKind) {
    if (ofSameKind < ALWAYS) {
      return true;
    }
    long now = System.nanoTime();
    if (now - nextCount >= 0) {
      others = Math.max(0, open.getAsLong() - connections);
      nextCount = now + COUNT_NANOS;
    }
    long free = limit - others - connections;
    boolean room = free > (ofSameKind < reserve / 8 ? reserve / 2 : reserve);
    if (!room && now - nextWarning >= 0) {
      nextWarning = now + WARNING_NANOS;
      LOG.warn("new connections are refused, while {} are open: {}", connections, shortage());
    }
    return room;
  }

  private String shortage() {
    return "the process may open " + limit + " files, and keeps the rest for its data; close idle"
        + " connections, or raise ulimit -n";
  }

  /** Linux answers without the management beans, which take long to load. */
  private static int readLimit() {
    long most;
    try {
      Matcher line = Pattern.compile("Max open files +(\\d{1,18})")
          .matcher(Files.readString(Path.of("/proc/self/limits")));
      most = line.find() ? Long.parseLong(line.group(1)) : 0;
    } catch (IOException e) {
      most = ofSystem("MaxFileDescriptorCount");
    }
    return most <= 0 ? Integer.MAX_VALUE : (int) Math.min(most, Integer.MAX_VALUE);
  }

  private static long countOpen() {
    File all = new File("/proc/self/fd");
    if (!all.isDirectory()) {
      return ofSystem("OpenFileDescriptorCount");
    }
    String[] names = all.list();
    return names == null ? Integer.MAX_VALUE : names.length; // a listing needs a descriptor, too
  }

  private static long ofSystem(String attribute) {
    try {
      return (Long) ManagementFactory.getPlatformMBeanServer().getAttribute(
          new ObjectName(ManagementFactory.OPERATING_SYSTEM_MXBEAN_NAME), attribute);
    } catch (JMException | JMRuntimeException e) {
      return 0; // Windows has no such limit
    }
  }

  /** Counts the connections of one kind. */
  public final class Quota {
    private final int most;
    private final AtomicInteger taken = new AtomicInteger();

    private Quota(int most) {
      this.most = most;
    }

    /** Counts one more connection; false if it must be refused. */
    public boolean take() {
      synchronized (Descriptors.this) {
        boolean room = taken() < most && hasRoomBeside(taken());
        if (room) {
          taken.incrementAndGet();
          connections++;
        }
        return room;
      }
    }

    public void release() {
      synchronized (Descriptors.this) {
        taken.decrementAndGet();
        connections--;
      }
    }

    public int taken() {
      return taken.get();
    }

    /** Why {@link #take} has just failed; that text if the reason is the limit of this quota. */
    public String refusal(String atOwnLimit) {
      return taken() >= most ? atOwnLimit : shortage();
    }
  }
}
