package io.synod.testkit.simulator.passive;

import io.synod.api.passive.ConditionalStore;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The objects of a bucket, with conditional writes. Each operation is atomic. */
public final class SimulatedObjects implements ConditionalStore {
  /** So small that proposals must sometimes wait until the witness is idle again. */
  /** What always fits beside the space that the store reserves. */
  public static final int LARGEST_COMMAND = 4 << 10;
  private static final long MAX_BYTES = 16L << 10;

  private final Map<String, VersionedValue> objects = new TreeMap<>();
  private long written;

  @Override
  public String place() {
    return "the simulated bucket";
  }

  @Override
  public long maxBytes() {
    return MAX_BYTES;
  }

  @Override
  public Optional<VersionedValue> read(String name) {
    return Optional.ofNullable(objects.get(name));
  }

  @Override
  public Optional<String> create(String name, byte[] value) {
    return objects.containsKey(name) ? Optional.empty() : Optional.of(write(name, value));
  }

  @Override
  public Optional<String> replace(String name, String version, byte[] value) {
    return read(name).filter(now -> now.version().equals(version)).map(now -> write(name, value));
  }

  private String write(String name, byte[] value) {
    String version = Long.toString(++written);
    objects.put(name, new VersionedValue(version, value));
    return version;
  }

  @Override
  public void close() {}
}
