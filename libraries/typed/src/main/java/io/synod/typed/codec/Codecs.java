package io.synod.typed.codec;

import io.synod.typed.Warnings;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Lends the codecs of one application without a lock, because each command needs several. A thread
 * usually gets the same one again. Thread-safe, and reentrant.
 */
public final class Codecs {
  private static final int PLACES = 32;
  /** Each flag has a cache line of its own. */
  private static final int STRIDE = 16;

  final Schema schema;
  final AccessOrders accessOrders = new AccessOrders();
  private final Set<String> warnings = ConcurrentHashMap.newKeySet();
  private final AtomicIntegerArray lent = new AtomicIntegerArray(PLACES * STRIDE);
  /** Each is guarded by its flag. */
  private final Codec[] codecs = new Codec[PLACES];
  /**
   * Threads begin their search in so many places. It doubles when they meet, because a codec that
   * they use in turn moves between the caches of their processors.
   */
  private volatile int spread = 1;
  private final Map<Thread, Codec> reserved = new WeakHashMap<>();

  private record Reserved(Thread thread, Codec codec) {}

  public Codecs(Schema schema) {
    this.schema = schema;
  }

  /** Once for all groups that have these types. */
  void warnOnce(String text) {
    if (warnings.add(text)) {
      Warnings.log(text);
    }
  }

  /**
   * Supplies the codec that is reserved for the calling thread, which is quicker than lending one.
   * For event loops, which are few, and for uses that do not nest. Unlike with a ThreadLocal, a
   * thread does not keep the classes of the application alive.
   */
  public Supplier<Codec> ofLoop() {
    return new Supplier<>() {
      private Reserved last;

      @Override
      public Codec get() {
        Reserved known = last;
        if (known == null || !known.thread().equals(Thread.currentThread())) {
          known = reserve();
          last = known;
        }
        return known.codec();
      }
    };
  }

  private synchronized Reserved reserve() {
    Thread thread = Thread.currentThread();
    return new Reserved(thread, reserved.computeIfAbsent(thread, any -> new Codec(this)));
  }

  /** Returns -1 if all places are lent. */
  private int take() {
    int width = spread;
    int first = System.identityHashCode(Thread.currentThread()) & (width - 1);
    for (int i = 0; i < PLACES; i++) {
      int place = (first + i) % PLACES;
      if (lent.compareAndSet(place * STRIDE, 0, 1)) {
        return place;
      } else if (width < PLACES) {
        spread = 2 * width;
      }
    }
    return -1;
  }

  public <T> T use(Function<Codec, T> user) {
    int place = take();
    if (place < 0) {
      return user.apply(new Codec(this));
    }
    try {
      if (codecs[place] == null) {
        codecs[place] = new Codec(this);
      }
      return user.apply(codecs[place]);
    } finally {
      lent.setRelease(place * STRIDE, 0);
    }
  }
}
