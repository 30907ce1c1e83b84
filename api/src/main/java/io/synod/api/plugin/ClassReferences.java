package io.synod.api.plugin;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The classes and members that a class file names in its constant pool (JVM specification, §4.4).
 * All names of classes have dots.
 */
record ClassReferences(Set<String> classes, List<Member> members) {
  private static final Pattern IN_DESCRIPTOR = Pattern.compile("L((?:\\w+/)+[\\w$]+)[;<]");

  /** A field, method or constructor. */
  record Member(String owner, String name, String descriptor) {}

  /** An entry that refers to one or two others. */
  private record Link(int tag, int first, int second) {
    boolean isClass() {
      return tag == 7;
    }

    boolean isMember() {
      return tag >= 9 && tag <= 11;
    }
  }

  /** Reads a file that the JVM has accepted, or that a compiler has written. */
  static ClassReferences read(InputStream file) throws IOException {
    Object[] pool = pool(new DataInputStream(file));
    Set<String> classes = new LinkedHashSet<>();
    List<Member> members = new ArrayList<>();
    for (Object entry : pool) {
      if (entry instanceof String text) {
        for (Matcher type = IN_DESCRIPTOR.matcher(text); type.find();) {
          classes.add(type.group(1).replace('/', '.'));
        }
      } else if (entry instanceof Link link && link.isClass()) {
        classes.add(name(pool, link));
      } else if (entry instanceof Link link && link.isMember()) {
        Link member = (Link) pool[link.second];
        members.add(new Member(name(pool, (Link) pool[link.first]),
            (String) pool[member.first], (String) pool[member.second]));
      }
    }
    return new ClassReferences(classes, members);
  }

  private static String name(Object[] pool, Link type) {
    return ((String) pool[type.first]).replace('/', '.');
  }

  private static Object[] pool(DataInputStream in) throws IOException {
    in.skipNBytes(8); // magic number and version
    Object[] pool = new Object[in.readUnsignedShort()];
    int index = 1;
    while (index < pool.length) {
      int tag = in.readUnsignedByte();
      pool[index] = switch (tag) {
        case 1 -> in.readUTF();
        case 3, 4 -> in.readInt();
        case 5, 6 -> in.readLong();
        case 7, 8, 16, 19, 20 -> new Link(tag, in.readUnsignedShort(), 0);
        case 9, 10, 11, 12, 17, 18 -> new Link(tag, in.readUnsignedShort(), in.readUnsignedShort());
        case 15 -> new Link(tag, in.readUnsignedByte(), in.readUnsignedShort());
        default -> throw new IOException("unknown kind of constant: " + tag);
      };
      index += pool[index] instanceof Long ? 2 : 1;
    }
    return pool;
  }
}
