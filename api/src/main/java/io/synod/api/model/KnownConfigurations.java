package io.synod.api.model;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The eras that a process knows, as checkpoints and snapshots store them.
 *
 * @param active the highest era known to be active
 * @param latestDecided the last era that the decided prefix of the log contains
 * @param configurations the configurations that are still needed, in order of eras
 */
public record KnownConfigurations(
    Era active, Era latestDecided, Map<Era, Configuration> configurations) {
  /** The largest number of configurations that can be read back; checked before one is added. */
  public static final int MAX = 1 << 16;

  /** Copies the configurations in the order of eras. */
  public KnownConfigurations {
    configurations = Collections.unmodifiableMap(new TreeMap<>(configurations));
  }

  /** Era 0 only. */
  public static KnownConfigurations initial(Configuration initial) {
    return new KnownConfigurations(Era.ZERO, Era.ZERO, Map.of(Era.ZERO, initial));
  }

  /**
   * What follows from the decided prefix alone: the last decided era, and that the one before it is
   * active.
   */
  public KnownConfigurations asOfLog() {
    Era before = latestDecided.number() == 0 ? Era.ZERO : new Era(latestDecided.number() - 1);
    Map<Era, Configuration> kept = new TreeMap<>(configurations);
    kept.keySet().removeIf(era -> !era.equals(before) && !era.equals(latestDecided));
    return new KnownConfigurations(before, latestDecided, kept);
  }

  /** Writes all parts, for the head of a snapshot. */
  public void writeTo(DataOutput out) throws IOException {
    out.writeLong(active.number());
    out.writeLong(latestDecided.number());
    out.writeInt(configurations.size());
    for (Map.Entry<Era, Configuration> entry : configurations.entrySet()) {
      out.writeLong(entry.getKey().number());
      entry.getValue().writeTo(out);
    }
  }

  /** Reads what {@link #writeTo} wrote; refuses anything else. */
  public static KnownConfigurations readFrom(DataInput in) throws IOException {
    try {
      Era active = new Era(in.readLong());
      Era latestDecided = new Era(in.readLong());
      int count = in.readInt();
      if (count < 0 || count > MAX) {
        throw new IOException("the eras in the snapshot are damaged: " + count + " of them");
      }
      Map<Era, Configuration> configurations = new TreeMap<>();
      for (int i = 0; i < count; i++) {
        configurations.put(new Era(in.readLong()), Configuration.readFrom(in));
      }
      return new KnownConfigurations(active, latestDecided, configurations);
    } catch (IllegalArgumentException e) {
      throw new IOException("the eras in the snapshot are damaged: " + e.getMessage(), e);
    }
  }
}
