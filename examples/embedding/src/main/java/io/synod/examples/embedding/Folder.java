package io.synod.examples.embedding;

import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.storage.SnapshotContent;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A directory tree of text files, to which commands append lines. Each caller numbers its commands,
 * and may repeat the last one.
 */
public class Folder implements DiskStateMachine {
  private static final String NAME = "[\\w-]{1,50}";
  private static final Pattern COMMAND =
      Pattern.compile("(" + NAME + ") (\\d{1,18}) ((?:" + NAME + "/){0,9}" + NAME + "\\.txt) (.*)");

  /** Null while the node replaces the files. */
  private Path files;
  private final Map<String, LastRequest> callers = new TreeMap<>();

  private record LastRequest(long number, long result) {}

  /** One that begins with the files in that directory. */
  public static Folder copyOf(Path old) {
    return new Folder() {
      @Override
      public synchronized void open(Path directory) throws IOException {
        copy(old, directory);
        super.open(directory);
      }
    };
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> tree = Files.walk(from)) {
      for (Path path : tree.skip(1).toList()) {
        Files.copy(path, to.resolve(from.relativize(path)));
      }
    }
  }

  @Override
  public synchronized void open(Path directory) throws IOException {
    files = directory;
    notifyAll();
  }

  /** Takes {@code CALLER NUMBER FILE TEXT}, and returns the new size of the file. */
  @Override
  public synchronized byte[] apply(Context context, ByteBuffer command) {
    Matcher words = COMMAND.matcher(StandardCharsets.UTF_8.decode(command));
    if (!words.matches()) {
      throw new CommandRejectedException("expected CALLER NUMBER FILE.txt TEXT");
    }
    String caller = words.group(1);
    long number = Long.parseLong(words.group(2));
    LastRequest last = callers.get(caller);
    if (last == null || last.number() < number) {
      last = new LastRequest(number, append(words.group(3), words.group(4)));
      callers.put(caller, last);
    } else if (last.number() > number) {
      throw new CommandRejectedException(caller + " has sent a later request");
    }
    return Long.toString(last.result()).getBytes(StandardCharsets.UTF_8);
  }

  private long append(String name, String line) {
    try {
      Path file = files.resolve(name);
      Files.createDirectories(file.getParent());
      return Files.size(Files.writeString(
          file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Every query is only a barrier. */
  @Override
  public byte[] query(ByteBuffer query) {
    return new byte[0];
  }

  /** For any thread, after a barrier. */
  public synchronized List<String> lines(String name) throws IOException, InterruptedException {
    while (files == null) {
      wait();
    }
    return Files.readAllLines(files.resolve(name));
  }

  @Override
  public Remainder snapshotFiles(Path target) throws IOException {
    copy(files, target);
    return Remainder.NONE;
  }

  @Override
  public SnapshotContent snapshot() {
    Map<String, LastRequest> now = new TreeMap<>(callers);
    return stream -> {
      DataOutputStream out = new DataOutputStream(stream);
      out.writeInt(now.size());
      for (Map.Entry<String, LastRequest> each : now.entrySet()) {
        out.writeUTF(each.getKey());
        out.writeLong(each.getValue().number());
        out.writeLong(each.getValue().result());
      }
    };
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    DataInputStream in = new DataInputStream(snapshot);
    callers.clear();
    for (int left = in.readInt(); left > 0; left--) {
      callers.put(in.readUTF(), new LastRequest(in.readLong(), in.readLong()));
    }
  }

  @Override
  public synchronized void close() {
    files = null;
  }
}
