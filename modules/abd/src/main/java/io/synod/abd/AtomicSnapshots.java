package io.synod.abd;

import io.synod.api.message.AbdMessage.ReadAck;
import io.synod.api.message.AbdMessage.Write;
import io.synod.api.model.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Reads several registers as of one moment (Afek et al.). A reader uses a {@link DoubleCollect}.
 * Constant writes could make it retry forever, so writers take the snapshot for the reader.
 *
 * <p>A reader whose first try fails puts a question into its {@link HelpRegister}. A node that sees
 * the question holds back its writes of these registers, and collects them itself. Soon nobody
 * writes them, and a collect succeeds. Its result is the answer. Any answer is correct, because it
 * was collected after the reader asked and before the reader returns.
 *
 * <p>A write waits only for the questions that were open when it came. Its own node can answer
 * them, so a crashed reader blocks nobody.
 *
 * <p>A node of a release without snapshots never holds back. So a helper lets its writes go after
 * some failed rounds. It waits one round longer each time, so that helpers cannot disturb each
 * other forever.
 */
final class AtomicSnapshots {
  private static final int FIRST_PATIENCE_ROUNDS = 8;

  private final BiConsumer<String, Consumer<ReadAck>> read;
  private final long maxBytes;
  private final Map<String, HelpRegister> registers = new TreeMap<>();
  /** For each help register, the last question that this node began to answer. */
  private final Map<String, Long> helped = new TreeMap<>();
  /** A node asks one question at a time. Readers of the same names share the next one. */
  private final Map<List<String>, List<Reader>> queued = new LinkedHashMap<>();
  private List<Reader> asking = List.of();
  private List<Question> open = List.of();
  private List<HeldWrite> held = new ArrayList<>();
  private HelpRegister own;

  /** Receives a snapshot, or nothing if it is too large. */
  interface Reader extends Consumer<Optional<SortedMap<String, byte[]>>> {}

  private record Question(HelpRegister register, long sequence) {
    boolean isOpen() {
      return register.sequence() == sequence;
    }

    boolean wants(String name) {
      return register.wanted().contains(name);
    }
  }

  private record HeldWrite(List<Question> questions, Runnable write) {}

  /** Counts the failed rounds for one question. */
  private static final class Patience {
    private long rounds = FIRST_PATIENCE_ROUNDS;
    private long failed;

    boolean endsWithThisRound() {
      if (++failed < rounds) {
        return false;
      }
      failed = 0;
      rounds++;
      return true;
    }
  }

  AtomicSnapshots(BiConsumer<String, Consumer<ReadAck>> read, long maxBytes) {
    this.read = read;
    this.maxBytes = maxBytes;
  }

  /** The copies are recovered, and requests may be sent. */
  void start(
      NodeId self, Collection<NodeId> members, RegisterCopies copies, QuorumRequests requests) {
    List<NodeId> peers = members.stream().filter(member -> !member.equals(self)).toList();
    own = new HelpRegister(self, self, peers, copies, requests);
    registers.put(own.name(), own);
    for (NodeId peer : peers) {
      HelpRegister register = new HelpRegister(peer, self, peers, copies, requests);
      registers.put(register.name(), register);
    }
    changed();
  }

  /** The names are sorted and different. */
  void take(List<String> names, Reader reader) {
    if (names.isEmpty()) {
      reader.accept(Optional.of(new TreeMap<>()));
      return;
    }
    new DoubleCollect(read, names, maxBytes, () -> {
      queued.computeIfAbsent(names, key -> new ArrayList<>()).add(reader);
      changed();
      return false;
    }, values -> reader.accept(Optional.of(values).filter(this::fits))).start();
  }

  /** Runs a write of that register after helping with the questions that now name it. */
  void afterHelping(String name, Runnable write) {
    List<Question> questions =
        open.isEmpty() ? open : open.stream().filter(each -> each.wants(name)).toList();
    if (questions.isEmpty()) {
      write.run();
    } else {
      held.add(new HeldWrite(new ArrayList<>(questions), write));
      questions.forEach(this::help);
    }
  }

  /** The replica has handled this write. */
  void onWrite(NodeId from, Write write) {
    if (write.name().startsWith(HelpRegister.PREFIX) && registers.containsKey(write.name())) {
      registers.get(write.name()).received(from, write);
      changed();
    } else if (!open.isEmpty()) {
      open.stream().filter(each -> each.wants(write.name()))
          .forEach(each -> each.register().disturbedBy(from));
    }
  }

  private void help(Question question) {
    HelpRegister register = question.register();
    if (helped.getOrDefault(register.name(), 0L) == question.sequence()) {
      return;
    }
    helped.put(register.name(), question.sequence());
    Patience patience = new Patience();
    new DoubleCollect(read, List.copyOf(register.wanted()), maxBytes, () -> {
      if (question.isOpen()) {
        register.tellAll();
        if (patience.endsWithThisRound()) {
          held.forEach(each -> each.questions().remove(question));
          releaseWrites();
        }
      }
      return question.isOpen();
    }, values -> {
      if (question.isOpen()) {
        register.answer(fits(values) ? NamedValues.encode(values) : NamedValues.tooLarge());
        changed();
      }
    }).start();
  }

  private boolean fits(Map<String, byte[]> values) {
    return NamedValues.size(values) <= maxBytes;
  }

  /** Readers come last, because they may call this node again. */
  private void changed() {
    List<Reader> answered = List.of();
    byte[] answer = own.value();
    if (own.wanted().isEmpty()) {
      answered = asking;
      asking = List.of();
    }
    if (asking.isEmpty() && !queued.isEmpty()) {
      List<String> names = queued.keySet().iterator().next();
      asking = queued.remove(names);
      own.ask(names);
      help(new Question(own, own.sequence()));
    }
    open = registers.values().stream().filter(each -> !each.wanted().isEmpty())
        .map(each -> new Question(each, each.sequence())).toList();
    releaseWrites();
    answered.forEach(reader -> reader.accept(NamedValues.decode(answer)));
  }

  /** In the order of their calls, which the writes of a single writer keep. */
  private void releaseWrites() {
    List<HeldWrite> all = held;
    held = new ArrayList<>();
    for (HeldWrite each : all) {
      if (each.questions().stream().anyMatch(Question::isOpen)) {
        held.add(each);
      } else {
        each.write().run();
      }
    }
  }
}
