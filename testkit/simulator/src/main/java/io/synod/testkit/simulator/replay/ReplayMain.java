package io.synod.testkit.simulator.replay;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.function.Consumer;

/** The program that {@link OtherJvms} starts, and its two files. */
final class ReplayMain {
  /** Hashes that rise from a multiple of this are in order in each table of up to that size. */
  private static final int BUCKETS = 256;

  private ReplayMain() {}

  public static void main(String[] arguments) {
    int code = 1;
    try {
      run(List.of(arguments).iterator());
      code = 0;
    } catch (Throwable e) {
      Thread.currentThread().getThreadGroup().uncaughtException(Thread.currentThread(), e);
    } finally {
      Runtime.getRuntime().halt(code); // the user's classes may have threads and shutdown hooks
    }
  }

  private static void run(Iterator<String> arguments)
      throws IOException, ReflectiveOperationException {
    try (var in = open(Path.of(arguments.next())); var out = create(Path.of(arguments.next()))) {
      JdkInternals jdk = new JdkInternals();
      jdk.impose(new JdkInternals.SetOrder(
          Long.parseLong(arguments.next()), Boolean.parseBoolean(arguments.next())));
      Locale.setDefault(Locale.forLanguageTag(arguments.next()));
      TimeZone.setDefault(TimeZone.getTimeZone(arguments.next()));
      boolean falling = Boolean.parseBoolean(arguments.next());
      Recipe recipe = (Recipe) ObjectCopier.read(in.readNBytes(in.readInt()), jdk);
      recipe.properties().forEach(System.getProperties()::putIfAbsent);
      for (String name : recipe.enums()) {
        assignHashes(Arrays.asList(Class.forName(name).getEnumConstants()), falling);
      }
      List<MachineCall> calls = new ArrayList<>();
      for (int left = in.readInt(); left > 0; left--) {
        calls.add(MachineCall.readFrom(in));
      }
      skipHashesUpTo(falling ? BUCKETS / 3 : 0);
      for (Reaction reaction : Reaction.to(calls, recipe.follow(jdk))) {
        reaction.writeTo(out);
      }
    }
  }

  /** An object gets the next number as its hash when it is first asked for one. */
  private static void assignHashes(List<?> constants, boolean falling) {
    if (falling) {
      Collections.reverse(constants);
    }
    Consumer<Object> ask = System::identityHashCode;
    skipHashesUpTo(falling ? -constants.size() : 0);
    constants.forEach(ask);
  }

  private static void skipHashesUpTo(int next) {
    for (int i = 0; i < BUCKETS; i++) {
      if ((System.identityHashCode(new Object()) + 1 - next) % BUCKETS == 0) {
        return;
      }
    }
  }

  static void writeInput(Path file, byte[] recipe, List<MachineCall> calls) throws IOException {
    try (DataOutputStream out = create(file)) {
      out.writeInt(recipe.length);
      out.write(recipe);
      out.writeInt(calls.size());
      for (MachineCall call : calls) {
        call.writeTo(out);
      }
    }
  }

  static List<Reaction> readOutput(Path file, int calls) throws IOException {
    try (DataInputStream in = open(file)) {
      List<Reaction> all = new ArrayList<>();
      while (all.size() < calls) {
        all.add(Reaction.readFrom(in));
      }
      return all;
    }
  }

  private static DataInputStream open(Path file) throws IOException {
    return new DataInputStream(new BufferedInputStream(Files.newInputStream(file)));
  }

  private static DataOutputStream create(Path file) throws IOException {
    return new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
  }
}
