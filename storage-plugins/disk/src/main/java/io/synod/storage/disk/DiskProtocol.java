package io.synod.storage.disk;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.passive.ProcessNote;
import io.synod.api.plugin.Plugins.PassiveClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The frames between a process and a disk server. Each frame follows its length (4 bytes). The
 * process sends a hello and gets an answer; then requests and answers alternate. All input is
 * validated: an illegal frame causes an {@link IOException} or an {@link IllegalArgumentException}.
 */
final class DiskProtocol {
  static final int VERSION = 1;
  /** The longest frame before the answer to the hello, and after it. */
  static final int HELLO_BYTES = 4096;
  static final int FRAME_BYTES = 8 << 20;

  /** The kinds of requests. */
  static final int EXCHANGE = 1;
  static final int LOG = 2;
  static final int KEEP_ONLY = 3;
  static final int CLOSE = 4;
  /** Only for a server whose answer to the hello says that it keeps notes. */
  static final int READ_NOTE = 5;
  static final int WRITE_NOTE = 6;
  /** Only for a server that says that it keeps the id of the cluster. */
  static final int CLAIM = 7;

  /** "SYDK". */
  private static final int MAGIC = 0x5359444B;

  /** The first message of a process: its identity, and the disk that it wants to use. */
  record Hello(int version, String disk, PassiveClient use) {}

  /** Writes the content of a frame. */
  interface Parts {
    /** Writes the content to a buffer in memory. */
    void writeTo(DataOutputStream out) throws IOException;
  }

  private DiskProtocol() {}

  /** A frame with this content, without its length. */
  static byte[] frame(Parts parts) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      parts.writeTo(new DataOutputStream(bytes));
    } catch (IOException e) {
      // Only a text that is too long can cause this: writing to memory does not fail.
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  static DataInputStream parts(byte[] frame) {
    return new DataInputStream(new ByteArrayInputStream(frame));
  }

  static byte[] hello(String disk, PassiveClient use) {
    return frame(out -> {
      out.writeInt(MAGIC);
      out.writeByte(VERSION);
      out.writeUTF(disk);
      out.writeUTF(use.cluster());
      out.writeUTF(use.process().name());
      out.writeUTF(use.member().name());
      out.writeLong(use.newIncarnation().number());
    });
  }

  /** Parses a hello. If it has another version, only its magic number and version are read. */
  static Hello hello(byte[] frame) throws IOException {
    DataInputStream in = parts(frame);
    checkMagic(in);
    int version = in.readUnsignedByte();
    if (version != VERSION) {
      return new Hello(version, "", null);
    }
    String disk = in.readUTF();
    return new Hello(version, disk, new PassiveClient(in.readUTF(), NodeId.of(in.readUTF()),
        NodeId.of(in.readUTF()), new Incarnation(in.readLong())));
  }

  /**
   * The server's answer to a hello. An empty {@code refusal} means that the server accepts the
   * process.
   */
  static byte[] welcome(Incarnation incarnation, String refusal) {
    return frame(out -> {
      out.writeInt(MAGIC);
      out.writeByte(VERSION);
      out.writeUTF(refusal);
      out.writeLong(incarnation.number());
      out.writeBoolean(true); // it keeps notes; a8a64b76 neither sends nor reads this byte
      out.writeBoolean(true); // it keeps the id of the cluster; the same holds for a43e2825
    });
  }

  static void checkMagic(DataInputStream in) throws IOException {
    if (in.readInt() != MAGIC) {
      throw new StreamCorruptedException("it does not use the protocol of disk servers");
    }
  }

  static void write(DataOutputStream out, List<BlockWrite> blocks) throws IOException {
    out.writeInt(blocks.size());
    for (BlockWrite block : blocks) {
      out.writeLong(block.generation());
      out.writeLong(block.at());
      out.writeBoolean(block.force());
      write(out, block.bytes());
    }
  }

  static List<BlockWrite> blocks(DataInputStream in) throws IOException {
    List<BlockWrite> blocks = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      long generation = readNonNegative(in);
      long at = readNonNegative(in);
      boolean force = in.readBoolean();
      ByteBuffer bytes = bytes(in);
      if (generation == DiskBlocks.HEADER && at > DiskBlocks.HEADER_BYTES - bytes.remaining()) {
        throw new StreamCorruptedException("a header that ends at " + (at + bytes.remaining()));
      }
      blocks.add(new BlockWrite(generation, at, bytes, force));
    }
    return blocks;
  }

  static void write(DataOutputStream out, Map<NodeId, ByteBuffer> heads) throws IOException {
    out.writeInt(heads.size());
    for (Map.Entry<NodeId, ByteBuffer> head : heads.entrySet()) {
      out.writeUTF(head.getKey().name());
      write(out, head.getValue());
    }
  }

  static Map<NodeId, ByteBuffer> heads(DataInputStream in) throws IOException {
    Map<NodeId, ByteBuffer> heads = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      NodeId area = NodeId.of(in.readUTF());
      ByteBuffer head = bytes(in);
      if (head.remaining() != 3 * DiskBlocks.PART_BYTES) {
        throw new StreamCorruptedException("a header of " + head.remaining() + " bytes");
      }
      heads.put(area, head);
    }
    return heads;
  }

  static void write(DataOutputStream out, ByteBuffer bytes) throws IOException {
    byte[] copy = new byte[bytes.remaining()];
    bytes.duplicate().get(copy);
    out.writeInt(copy.length);
    out.write(copy);
  }

  static ByteBuffer bytes(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > in.available()) {
      throw new StreamCorruptedException(length + " bytes are announced where there are "
          + in.available());
    }
    return ByteBuffer.wrap(in.readNBytes(length));
  }

  static byte[] note(DataInputStream in) throws IOException {
    byte[] note = bytes(in).array();
    if (note.length > ProcessNote.MAX_BYTES) {
      throw new StreamCorruptedException("a note of " + note.length + " bytes");
    }
    return note;
  }

  static long readNonNegative(DataInputStream in) throws IOException {
    long number = in.readLong();
    if (number < 0) {
      throw new StreamCorruptedException("a negative number, " + number);
    }
    return number;
  }
}
