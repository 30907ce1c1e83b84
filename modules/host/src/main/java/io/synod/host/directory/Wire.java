package io.synod.host.directory;

import io.synod.api.format.Feature;
import io.synod.api.host.GroupId;
import io.synod.api.host.GroupPlacement;
import io.synod.api.model.NodeId;
import io.synod.api.model.Release;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The bytes of the directory and of its orders. All are stored, so each begins with a version.
 * Format 2 adds floors of fencing tokens and constants. Format 3 adds resolved variants and their
 * changes. Format 4 adds groups that begin with fewer replicas than their shape has, and unpinning.
 * Format 5 adds the records of unloaded replicas, and format 6 the sites of replicas, the placement
 * by applications, and the sizes of unloaded states. A value is written in the lowest format that
 * has room for it.
 */
public final class Wire {
  static final int FLOORS = 2;
  static final int VARIANTS = 3;
  static final int GROWTH = 4;
  static final int UNLOADING = 5;
  static final int SITES = 6;
  static final int PLACEMENT = 6;
  /** The latest format. */
  static final int FORMAT = SITES;

  private Wire() {}

  /** The level that a cluster needs to store these bytes of {@link #encode}. */
  public static int levelOf(byte[] encoded) {
    return switch (encoded[0]) {
      case 1 -> Feature.HOSTS.level();
      case FLOORS -> Feature.TOKEN_FLOORS.level();
      case VARIANTS -> Feature.STORED_VARIANTS.level();
      case GROWTH -> Feature.GROWING_GROUPS.level();
      case UNLOADING -> Feature.UNLOADED_REPLICAS.level();
      case SITES -> Feature.GROUP_SITES.level();
      default -> throw new IllegalArgumentException("format " + encoded[0] + " has no level");
    };
  }

  /** Writes a value. */
  public interface Writer<T> {
    void write(T value, DataOutputStream out) throws IOException;
  }

  /** Reads a value. */
  public interface Reader<T> {
    T read(DataInputStream in) throws IOException;
  }

  private static final class Out extends DataOutputStream {
    private final int format;
    private final Map<ResolvedVariant, Integer> variants = new LinkedHashMap<>();
    private int needed = 1;

    Out(OutputStream bytes, int format) throws IOException {
      super(bytes);
      this.format = format;
      writeByte(format);
    }
  }

  private static final class In extends DataInputStream {
    private final int format;
    private final List<ResolvedVariant> variants = new ArrayList<>();

    In(InputStream bytes) throws IOException {
      super(bytes);
      this.format = readUnsignedByte();
    }
  }

  /** Writes a field that exists {@code since} that format, and needs it unless it is absent. */
  static <T> void added(int since, T value, T absent, Writer<T> writer, DataOutputStream stream)
      throws IOException {
    Out out = (Out) stream;
    if (out.format >= since) {
      writer.write(value, out);
    } else if (!value.equals(absent)) {
      out.needed = Math.max(out.needed, since);
    }
  }

  static <T> T added(int since, DataInputStream in, T absent, Reader<T> reader) throws IOException {
    return ((In) in).format >= since ? reader.read(in) : absent;
  }

  /** A flag of format 6. */
  static void flag(boolean value, DataOutputStream out) throws IOException {
    added(PLACEMENT, value, false, (same, to) -> to.writeBoolean(same), out);
  }

  static boolean flag(DataInputStream in) throws IOException {
    return added(PLACEMENT, in, false, DataInputStream::readBoolean);
  }

  /** A list of format 6. */
  static <T> void addedList(List<T> values, Writer<T> writer, DataOutputStream out)
      throws IOException {
    added(PLACEMENT, values, List.<T>of(), (all, to) -> list(all, writer, to), out);
  }

  static <T> List<T> addedList(DataInputStream in, Reader<T> reader) throws IOException {
    return added(PLACEMENT, in, List.of(), from -> list(from, reader));
  }

  static void placement(GroupPlacement kind, DataOutputStream out) throws IOException {
    added(PLACEMENT, kind, GroupPlacement.AUTOMATIC, Wire::constant, out);
  }

  static GroupPlacement placement(DataInputStream in) throws IOException {
    return added(
        PLACEMENT, in, GroupPlacement.AUTOMATIC, from -> constant(from, GroupPlacement.class));
  }

  /** An optional field of format 3. */
  static <T> void optional(Optional<T> value, Writer<T> writer, DataOutputStream out)
      throws IOException {
    added(VARIANTS, value, Optional.<T>empty(), (same, to) -> {
      to.writeBoolean(same.isPresent());
      if (same.isPresent()) {
        writer.write(same.get(), to);
      }
    }, out);
  }

  static <T> Optional<T> optional(DataInputStream in, Reader<T> reader) throws IOException {
    return added(VARIANTS, in, Optional.empty(),
        from -> from.readBoolean() ? Optional.of(reader.read(from)) : Optional.empty());
  }

  /**
   * Writes the variant's number in this stream, and its content only the first time: many groups
   * have the same.
   */
  static void variant(ResolvedVariant variant, DataOutputStream stream) throws IOException {
    Out out = (Out) stream;
    boolean first = out.variants.putIfAbsent(variant, out.variants.size()) == null;
    out.needed = Math.max(out.needed, VARIANTS);
    out.writeInt(out.variants.get(variant));
    if (first) {
      variant.writeTo(out);
    }
  }

  static ResolvedVariant variant(DataInputStream in) throws IOException {
    List<ResolvedVariant> known = ((In) in).variants;
    int number = in.readInt();
    if (number == known.size()) {
      known.add(ResolvedVariant.readFrom(in));
    } else if (number < 0 || number > known.size()) {
      throw new IOException("no variant has the number " + number);
    }
    return known.get(number);
  }

  /** The number of a replica that is unloaded or loaded again. */
  public static void unloading(long replica, DataOutputStream stream) throws IOException {
    Out out = (Out) stream;
    out.needed = Math.max(out.needed, UNLOADING);
    out.writeLong(replica);
  }

  /** The size of an unloaded state. */
  public static void size(OptionalLong bytes, DataOutputStream out) throws IOException {
    added(SITES, bytes.orElse(-1), -1L, (same, to) -> to.writeLong(same), out);
  }

  public static OptionalLong size(DataInputStream in) throws IOException {
    long bytes = added(SITES, in, -1L, DataInputStream::readLong);
    return bytes < 0 ? OptionalLong.empty() : OptionalLong.of(bytes);
  }

  static void floor(long floor, DataOutputStream out) throws IOException {
    added(FLOORS, floor, 0L, (same, to) -> to.writeLong(same), out);
  }

  static long floor(DataInputStream in) throws IOException {
    long floor = added(FLOORS, in, 0L, DataInputStream::readLong);
    if (floor < 0 || floor > Long.MAX_VALUE / 2) {
      throw new IOException(floor + " is no floor of fencing tokens");
    }
    return floor;
  }

  static void constants(SortedMap<String, String> all, DataOutputStream out) throws IOException {
    added(FLOORS, all, Collections.<String, String>emptySortedMap(), Wire::texts, out);
  }

  static SortedMap<String, String> constants(DataInputStream in) throws IOException {
    return added(FLOORS, in, Collections.emptySortedMap(), Wire::texts);
  }

  public static void texts(SortedMap<String, String> texts, DataOutputStream out)
      throws IOException {
    list(texts.entrySet(), (text, to) -> {
      to.writeUTF(text.getKey());
      to.writeUTF(text.getValue());
    }, out);
  }

  public static SortedMap<String, String> texts(DataInputStream in) throws IOException {
    SortedMap<String, String> texts = new TreeMap<>();
    list(in, from -> Map.entry(from.readUTF(), from.readUTF()))
        .forEach(text -> texts.put(text.getKey(), text.getValue()));
    return texts;
  }

  public static <T> byte[] encode(T value, Writer<T> writer) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      write(value, writer, bytes);
    } catch (IOException e) { // only a text of more than 64 KiB
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    return bytes.toByteArray();
  }

  static <T> void write(T value, Writer<T> writer, OutputStream bytes) throws IOException {
    Out trial = new Out(OutputStream.nullOutputStream(), 1);
    writer.write(value, trial);
    Out out = new Out(bytes, trial.needed);
    writer.write(value, out);
    out.flush();
  }

  /** Refuses other bytes than those of {@link #encode} with an IllegalArgumentException. */
  public static <T> T decode(byte[] bytes, Reader<T> reader) {
    try {
      return read(new ByteArrayInputStream(bytes), reader);
    } catch (IOException e) {
      throw new IllegalArgumentException("malformed data of a host: "
          + Objects.requireNonNullElse(e.getMessage(), "it ends early"), e);
    }
  }

  static <T> T read(InputStream bytes, Reader<T> reader) throws IOException {
    In in = new In(bytes);
    if (in.format < 1 || in.format > FORMAT) {
      throw new IOException(Release.current().cannotRead("it", in.format, FORMAT));
    }
    T value = reader.read(in);
    if (in.read() >= 0) {
      throw new IOException("it has too many bytes");
    }
    return value;
  }

  public static byte[] of(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.duplicate().get(bytes);
    return bytes;
  }

  public static byte[] number(long value) {
    return encode(value, (number, out) -> out.writeLong(number));
  }

  public static long number(byte[] bytes) {
    return decode(bytes, DataInputStream::readLong);
  }

  public static <T> void list(Collection<T> values, Writer<T> writer, DataOutputStream out)
      throws IOException {
    out.writeInt(values.size());
    for (T value : values) {
      writer.write(value, out);
    }
  }

  /** Allocates only for elements that exist, whatever number the bytes announce. */
  public static <T> List<T> list(DataInputStream in, Reader<T> reader) throws IOException {
    List<T> values = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      values.add(reader.read(in));
    }
    return List.copyOf(values);
  }

  public static void bytes(byte[] value, DataOutputStream out) throws IOException {
    out.writeInt(value.length);
    out.write(value);
  }

  public static byte[] bytes(DataInputStream in) throws IOException {
    int length = in.readInt();
    byte[] value = in.readNBytes(Math.max(0, length));
    if (value.length != length) {
      throw new IOException("it ends early");
    }
    return value;
  }

  static void name(NodeId name, DataOutputStream out) throws IOException {
    out.writeUTF(name.name());
  }

  static NodeId name(DataInputStream in) throws IOException {
    return NodeId.of(in.readUTF());
  }

  static void group(GroupId id, DataOutputStream out) throws IOException {
    out.writeUTF(id.name());
    out.writeLong(id.generation());
  }

  static GroupId group(DataInputStream in) throws IOException {
    return new GroupId(in.readUTF(), in.readLong());
  }

  /** By name, so that the order of the constants may change. */
  public static void constant(Enum<?> value, DataOutputStream out) throws IOException {
    out.writeUTF(value.name());
  }

  public static <E extends Enum<E>> E constant(DataInputStream in, Class<E> type)
      throws IOException {
    return Enum.valueOf(type, in.readUTF());
  }
}
