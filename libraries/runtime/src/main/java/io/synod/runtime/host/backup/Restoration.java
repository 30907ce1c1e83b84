package io.synod.runtime.host.backup;

import io.synod.api.host.GroupSpec;
import io.synod.host.directory.PlacementWish;
import io.synod.host.directory.Shape;
import io.synod.host.directory.Wire;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The request to make a group of a part of a backup.
 *
 * @param backup identifies the whole backup, so that a repeated restore knows its own groups
 * @param shape that of the saved group, if the backup has an index
 * @param variant replaces that of the shape
 * @param copies replaces the number of the shape, unless it is 0
 * @param wish of the saved group
 */
public record Restoration(String name, int backup, Optional<Shape> shape, Optional<String> variant,
    int copies, PlacementWish wish) {
  private static final int MAX_BYTES = 1 << 20;

  /** Refuses wrong values with an IllegalArgumentException. */
  public Restoration {
    GroupSpec.named(name).copies(copies);
  }

  /** For a group that the master places. */
  public Restoration(
      String name, int backup, Optional<Shape> shape, Optional<String> variant, int copies) {
    this(name, backup, shape, variant, copies, PlacementWish.NONE);
  }

  /** The same with that variant and number of copies, as far as they are given. */
  public Restoration with(Optional<String> otherVariant, int otherCopies) {
    return new Restoration(name, backup, shape, otherVariant.or(() -> variant),
        otherCopies > 0 ? otherCopies : copies, wish);
  }

  /** This request, and then the backup of the group. */
  public InputStream before(InputStream content) {
    byte[] bytes = Wire.encode(this, (same, out) -> {
      out.writeUTF(name);
      out.writeInt(backup);
      Wire.list(shape.stream().toList(), Shape::writeTo, out);
      out.writeUTF(variant.orElse(""));
      out.writeInt(copies);
      wish.writeTo(out);
    });
    ByteBuffer head = ByteBuffer.allocate(Integer.BYTES + bytes.length).putInt(bytes.length);
    return new SequenceInputStream(new ByteArrayInputStream(head.put(bytes).array()), content);
  }

  /** Takes the request from a stream of {@link #before}, and leaves the backup. */
  public static Restoration take(InputStream stream) throws IOException {
    byte[] head = stream.readNBytes(Integer.BYTES);
    int length = head.length < Integer.BYTES ? -1 : ByteBuffer.wrap(head).getInt();
    if (length < 0 || length > MAX_BYTES) {
      throw new IllegalArgumentException("this is no request of 'synod restore'");
    }
    return Wire.decode(stream.readNBytes(length), in -> new Restoration(
        in.readUTF(), in.readInt(), Wire.list(in, Shape::readFrom).stream().findFirst(),
        Optional.of(in.readUTF()).filter(text -> !text.isEmpty()), in.readInt(),
        PlacementWish.readFrom(in)));
  }
}
