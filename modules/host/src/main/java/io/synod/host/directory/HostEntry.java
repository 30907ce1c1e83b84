package io.synod.host.directory;

import io.synod.api.format.Feature;
import io.synod.api.model.NodeId;
import io.synod.api.model.Release;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Slot;
import io.synod.api.transport.PeerAddress;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A host in the directory.
 *
 * @param version of the directory when this entry last changed
 */
public record HostEntry(Profile profile, long version, Duty duty) {
  /** Whether the master puts copies there. */
  public enum Duty { SERVING, DRAINING, REMOVED }

  /**
   * What a host says about itself at each start.
   *
   * @param store the random number of its directory
   * @param capacity the most copies that it takes
   */
  public record Profile(NodeId name, long store, PeerAddress address, String zone, int capacity,
      SortedMap<String, String> labels) {
    /** Leaves room for the number in the name of a replica. */
    public static final int MAX_NAME = 40;
    /**
     * Labels, because a master of any release keeps those. The value of the first is the highest
     * level of the host, and it reads the formats of the directory up to the same number.
     */
    private static final String READS_FORMAT = "synod.reads-format-" + Wire.FLOORS;
    private static final String ALLOWS_LEVEL = "synod.allows-level";
    private static final String RELEASE = "synod.release";
    private static final String PLUGINS = "synod.plugins";
    private static final String RELAYS = "synod.relays";

    public Profile {
      labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
      if (name.name().length() > MAX_NAME) {
        throw new IllegalArgumentException(
            "the name of a host has at most " + MAX_NAME + " characters: " + name);
      }
    }

    /** The same for a host that can run the highest level. */
    public Profile ofThisRelease() {
      return with(READS_FORMAT, Integer.toString(Feature.HIGHEST_LEVEL));
    }

    /** The same for a host that lets its cluster rise to that level without an operator. */
    public Profile allowing(int level) {
      return with(ALLOWS_LEVEL, Integer.toString(level));
    }

    /** The same for a host that tells its release. */
    public Profile running(Release release) {
      return with(RELEASE, release.toString());
    }

    public Optional<String> release() {
      return Optional.ofNullable(labels.get(RELEASE));
    }

    public int highestLevel() {
      return Math.max(Feature.HOSTS.level(), number(READS_FORMAT, 1));
    }

    /** Releases without that label allow all that they run. */
    public int allowedLevel() {
      return Math.min(highestLevel(), number(ALLOWS_LEVEL, highestLevel()));
    }

    /** The same for a host that has these plugins. */
    public Profile having(Collection<Plugin> plugins) {
      return with(PLUGINS, plugins.stream().map(plugin -> entry(plugin.slot(), plugin.name()))
          .sorted().collect(Collectors.joining()));
    }

    /** The same for a host that takes calls of the kind {@code RELAY}. */
    public Profile relaying() {
      return with(RELAYS, "1");
    }

    public boolean relays() {
      return labels.containsKey(RELAYS);
    }

    private static String entry(Slot slot, String plugin) {
      return "[" + slot.key() + "=" + plugin + "]";
    }

    private Profile with(String label, String value) {
      SortedMap<String, String> all = new TreeMap<>(labels);
      all.put(label, value);
      return new Profile(name, store, address, zone, capacity, all);
    }

    /** Why it cannot run that variant. Empty also if it has not listed its plugins. */
    public Optional<String> lack(ResolvedVariant variant) {
      Map<String, String> keys = variant.keys();
      return Stream.of(Slot.values())
          .filter(slot -> labels.containsKey(PLUGINS) && keys.containsKey(slot.key())
              && !labels.get(PLUGINS).contains(entry(slot, keys.get(slot.key()))))
          .findFirst().map(slot -> name + " has no plugin for " + slot.key() + " = "
              + keys.get(slot.key()) + ": add its jar there, and restart that host");
    }

    boolean reads(int format) {
      return format <= number(READS_FORMAT, 1);
    }

    private int number(String label, int absent) {
      String text = labels.getOrDefault(label, Integer.toString(absent));
      return text.matches("[0-9]{1,3}") ? Integer.parseInt(text) : Wire.FLOORS;
    }

    /** The labels that the application has set. */
    public SortedMap<String, String> ownLabels() {
      SortedMap<String, String> own = new TreeMap<>(labels);
      List.of(READS_FORMAT, ALLOWS_LEVEL, RELEASE, PLUGINS, RELAYS).forEach(own::remove);
      return own;
    }

    void writeTo(DataOutputStream out) throws IOException {
      Wire.name(name, out);
      out.writeLong(store);
      out.writeUTF(address.toString());
      out.writeUTF(zone);
      out.writeInt(capacity);
      Wire.texts(labels, out);
    }

    static Profile readFrom(DataInputStream in) throws IOException {
      return new Profile(Wire.name(in), in.readLong(), PeerAddress.parse(in.readUTF()),
          in.readUTF(), in.readInt(), Wire.texts(in));
    }
  }

  public NodeId name() {
    return profile.name();
  }

  void writeTo(DataOutputStream out) throws IOException {
    profile.writeTo(out);
    out.writeLong(version);
    Wire.constant(duty, out);
  }

  static HostEntry readFrom(DataInputStream in) throws IOException {
    return new HostEntry(Profile.readFrom(in), in.readLong(), Wire.constant(in, Duty.class));
  }
}
