package io.synod.host.directory;

import io.synod.api.host.GroupId;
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
import java.util.List;
import java.util.Objects;

/** The bytes of the directory and of its orders. All are stored, so each begins with a version. */
public final class Wire {
  private static final int FORMAT = 1;

  private Wire() {}

  /** Writes a value. */
  public interface Writer<T> {
    void write(T value, DataOutputStream out) throws IOException;
  }

  /** Reads a value. */
  public interface Reader<T> {
    T read(DataInputStream in) throws IOException;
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
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeByte(FORMAT);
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
    DataInputStream in = new DataInputStream(bytes);
    int format = in.readUnsignedByte();
    if (format != FORMAT) {
      throw new IOException(Release.current().cannotRead("it", format, FORMAT));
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
