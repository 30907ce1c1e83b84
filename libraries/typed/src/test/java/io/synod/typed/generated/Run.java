package io.synod.typed.generated;

import io.synod.api.format.Feature;
import io.synod.api.model.NodeId;
import io.synod.api.replication.LogicalState;
import io.synod.api.storage.ContentHash;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.generated.Application.Fill;
import io.synod.typed.generated.Application.Show;
import io.synod.typed.generated.Application.State;
import io.synod.typed.generated.Application.Store;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Takes the state of one seed through commands, a snapshot and a restore, and notes all bytes. */
final class Run {
  private static final int SEEDS = 12;

  private final Levels levels;
  private final int seed;
  private final Map<Output, CRC32C> digests = new EnumMap<>(Output.class);

  /** The columns of a line. */
  enum Output { ORIGIN, COMMANDS, RESULTS, EVENTS, ANSWERS, COMPARED, SNAPSHOT, COPY, RESTORED }

  /** A cluster applies its first commands at one level, and the others at the next. */
  record Levels(int first, int last) {
    /** These have the format histories earlier (up to level 5), exact (6 and 7), and upgraded. */
    static List<Levels> all() {
      return Stream.concat(IntStream.rangeClosed(1, 7).mapToObj(level -> new Levels(level, level)),
          Stream.of(new Levels(4, 7), new Levels(5, 6))).toList();
    }

    List<String> lines() throws IOException {
      List<String> lines = new ArrayList<>();
      for (int seed = 0; seed < SEEDS; seed++) {
        lines.add(new Run(this, seed).line());
      }
      return lines;
    }

    @Override
    public String toString() {
      return "levels=" + first + "-" + last;
    }
  }

  private Run(Levels levels, int seed) {
    this.levels = levels;
    this.seed = seed;
  }

  /** Writes the lines of all runs into the file that the argument names. */
  public static void main(String[] arguments) throws IOException {
    List<String> lines = new ArrayList<>();
    for (Levels levels : Levels.all()) {
      lines.addAll(levels.lines());
    }
    Files.write(Path.of(arguments[0]), lines);
  }

  private boolean hasOrdersOfJvm() {
    return seed % 4 == 3;
  }

  private boolean activatesVersion2() {
    return seed % 2 == 0 && Feature.NOTES.isIn(levels.first);
  }

  private List<Trait> traitsAt(int level) {
    List<Trait> traits = new ArrayList<>();
    if (level > 1 || seed % 3 == 1) { // the others get format 1
      traits.add(Trait.ANY_CLASS);
    }
    if (Feature.ORDINARY_VALUES.isIn(level) || seed == 1) { // too early, it must fail alike
      traits.add(Trait.ORDINARY_VALUES);
    }
    if (activatesVersion2()) {
      traits.add(Trait.VERSION_2);
    }
    if (hasOrdersOfJvm()) {
      traits.addAll(List.of(Trait.RANDOM_ORDERS, Trait.IDENTITY_HASHES));
    }
    return traits;
  }

  private String line() throws IOException {
    TypedStateMachine<State> machine = newMachine();
    note(Output.ORIGIN, machine.describeOrigin().orElseThrow());
    if (Feature.NOTES.isIn(levels.first)) {
      applyNotes(machine);
    }
    applyCommands(machine, levels.first, 1);
    applyCommands(machine, levels.last, 2);
    noteOrFailure(Output.ANSWERS, () -> machine.query(
        log(levels.last), ByteBuffer.wrap(Application.TYPES.encode(new Show()))));
    noteOrFailure(Output.COMPARED, () -> compared(machine));
    noteOrFailure(
        Output.COPY, () -> machine.openState(log(levels.last)).orElseThrow().readAllBytes());
    Optional<byte[]> snapshot = noteOrFailure(Output.SNAPSHOT, () -> snapshot(machine));
    if (snapshot.isPresent()) {
      TypedStateMachine<State> restored = newMachine();
      restored.restore(new ByteArrayInputStream(snapshot.get()));
      noteOrFailure(Output.RESTORED, () -> snapshot(restored));
      applyCommands(restored, levels.last, 3);
      noteOrFailure(Output.RESTORED, () -> snapshot(restored));
      noteOrFailure(Output.COMPARED, () -> compared(restored));
    }
    return levels + " seed=" + seed + " format=" + snapshot.map(Run::format).orElse("none")
        + digests.entrySet().stream().map(digest -> String.format(" %s=%08x",
            digest.getKey().name().toLowerCase(Locale.ROOT), digest.getValue().getValue()))
            .collect(Collectors.joining());
  }

  private static String format(byte[] snapshot) {
    return Integer.toString(snapshot[0] == 0 && snapshot[1] == 0 ? snapshot[2] : 1);
  }

  private long seedOf(int step) {
    return 0x9E3779B97F4A7C15L * (((levels.first * 10L + levels.last) * 100 + seed) * 10 + step);
  }

  /** The copy of an initial state sorts {@code Set.of}, but keeps the order of a hash table. */
  private TypedStateMachine<State> newMachine() {
    List<Trait> traits = traitsAt(levels.first);
    traits.removeAll(List.of(Trait.VERSION_2, Trait.IDENTITY_HASHES));
    return new TypedStateMachine<>(
        Application.TYPES, new Generator(seedOf(0), traits).initialState());
  }

  /** A second replica never announces version 2, and so holds it back. */
  private Log log(int level) {
    List<NodeId> replicas = Stream.of("a", "b").limit(activatesVersion2() ? 1 : 2)
        .map(NodeId::new).toList();
    return new Log(level, replicas, event -> note(Output.EVENTS, event));
  }

  private void applyNotes(TypedStateMachine<State> machine) {
    Log log = log(levels.first);
    for (var due = machine.note(log); due.isPresent(); due = machine.note(log)) {
      note(Output.COMMANDS, due.get());
      machine.applyNote(ByteBuffer.wrap(due.get()));
    }
  }

  private void applyCommands(TypedStateMachine<State> machine, int level, int step) {
    List<Trait> traits = traitsAt(level);
    List<Trait> ofRequest = activatesVersion2() ? List.of(Trait.VERSION_2) : List.of();
    for (Object command : List.of(
        new Fill(seedOf(step), traits.stream().map(Trait::name).toList()),
        new Store(new Generator(-seedOf(step), ofRequest)
            .request(traits.contains(Trait.ORDINARY_VALUES))))) {
      byte[] bytes = Application.TYPES.encode(command);
      note(Output.COMMANDS, bytes);
      noteOrFailure(Output.RESULTS, () -> machine.apply(log(level), ByteBuffer.wrap(bytes)));
    }
  }

  private static byte[] snapshot(TypedStateMachine<State> machine) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.snapshot().writeTo(out);
    return out.toByteArray();
  }

  private byte[] compared(TypedStateMachine<State> machine) throws IOException {
    LogicalState state = machine.logicalState(log(levels.last)).orElseThrow();
    String hashAndParts = ContentHash.of(state.content());
    return (state.version() + hashAndParts).getBytes(StandardCharsets.UTF_8);
  }

  private interface Step {
    byte[] bytes() throws IOException;
  }

  /** The words of a failure may improve, so only its class counts. */
  private Optional<byte[]> noteOrFailure(Output output, Step step) {
    try {
      byte[] bytes = step.bytes();
      note(output, bytes);
      return Optional.of(bytes);
    } catch (IOException | RuntimeException e) {
      note(output, e.getClass().getSimpleName().getBytes(StandardCharsets.UTF_8));
      return Optional.empty();
    }
  }

  /** Where the JVM chooses the order of some elements, only how often each byte occurs counts. */
  private void note(Output output, byte[] bytes) {
    boolean isFixed = switch (output) {
      case ORIGIN, COMMANDS, COMPARED -> true;
      case RESULTS, EVENTS -> Feature.COMPARABLE_BYTES.isIn(levels.first);
      case ANSWERS, SNAPSHOT, COPY, RESTORED -> false;
    };
    byte[] noted = bytes.clone();
    if (hasOrdersOfJvm() && !isFixed) {
      Arrays.sort(noted);
    }
    CRC32C digest = digests.computeIfAbsent(output, any -> new CRC32C());
    digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, noted.length));
    digest.update(noted);
  }
}
