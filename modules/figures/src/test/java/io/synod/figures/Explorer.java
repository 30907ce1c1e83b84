package io.synod.figures;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Visits every state that some processes can reach. A message may arrive at any time after it was
 * sent, once, several times or never; a call happens at any time, once or never.
 *
 * <p>What a process does depends only on its own state and on the message. So each process is run
 * once for each of these pairs, and a state of all processes is a row of numbers, one for the state
 * of each process and one for that of the {@link Judge}.
 */
final class Explorer {
  /** Creates a process, which tells the judge what it does. */
  interface Factory {
    Receiver create(Channels channels, Consumer<Object> judge);
  }

  /** Knows what has happened, as far as a property needs it; fails when the property is broken. */
  interface Judge {
    /** A value: two judges that are equal judge all that follows alike. */
    Judge after(int process, Object event);
  }

  private record Unjudged() implements Judge {
    @Override
    public Judge after(int process, Object event) {
      return this;
    }
  }

  /** A message, or a call of the test (then {@code from} is 0). */
  private record Input(int from, int to, Object content) {}

  private record Call(String name, Consumer<Receiver> action) {
    @Override
    public String toString() {
      return name;
    }
  }

  /** What an input does to a process. */
  private record Effect(State to, List<Integer> sent, List<Object> events) {
    boolean isNothing(State before) {
      return to == before && sent.isEmpty() && events.isEmpty();
    }
  }

  /** The same, with all that the process has sent before. */
  private record Step(Local to, List<Object> events) {}

  private final int n;
  private final Factory factory;
  private final Set<Class<?>> ignored = new HashSet<>();
  private final Set<Class<?>> values = new HashSet<>();
  private final Set<Class<?>> answers = new HashSet<>();
  private final List<List<Integer>> calls = new ArrayList<>();
  private final List<Input> inputs = new ArrayList<>();
  private final BitSet answerNumbers = new BitSet();
  private final Map<Input, Integer> numbers = new HashMap<>();
  private final List<Local> locals = new ArrayList<>();
  private final Map<Object, Local> known = new HashMap<>();
  private final Map<Object, State> states = new HashMap<>();
  private final List<Judge> judges = new ArrayList<>();
  private final Map<Object, Integer> judgeNumbers = new HashMap<>();
  private final Rows rows;
  private Function<Receiver, Object> view = receiver -> "";
  private Consumer<List<Object>> check = views -> {};
  private final Map<Object, Integer> viewNumbers = new HashMap<>();
  private final Rows checked;
  private Consumer<Live> continuation;
  private int visiting;

  Explorer(int n, Factory factory) {
    this.n = n;
    this.factory = factory;
    this.rows = new Rows(n + 1);
    this.checked = new Rows(n);
    for (int p = 0; p <= n; p++) {
      calls.add(new ArrayList<>());
    }
    ignored.add(Channels.class);
  }

  /** Objects of this class never change. */
  Explorer ignore(Class<?>... types) {
    ignored.addAll(List.of(types));
    return this;
  }

  /** Records of these classes have values only, so that they can be compared as they are. */
  Explorer values(Class<?>... types) {
    values.addAll(List.of(types));
    return this;
  }

  /**
   * Messages of these classes are answers that a process counts. One that has no effect now will
   * never have one, so that it need not stay under way. And it is enough to visit the states in
   * which a process has none or all that it needs: what others do in between they can do before.
   */
  Explorer answers(Class<?>... types) {
    answers.addAll(List.of(types));
    return this;
  }

  /** The test may do this to that process, once. */
  <P extends Receiver> Explorer call(int process, String name, Consumer<P> action) {
    // The factory of this test made the process, so that its class is what the test says.
    @SuppressWarnings("unchecked")
    Consumer<Receiver> unchecked = (Consumer<Receiver>) (Consumer<?>) action;
    calls.get(process).add(number(new Input(0, process, new Call(name, unchecked))));
    return this;
  }

  /** In every state, {@code check} gets what {@code view} shows of each process, in order. */
  <P extends Receiver> Explorer check(Function<P, Object> view, Consumer<List<Object>> check) {
    // As above.
    @SuppressWarnings("unchecked")
    Function<Receiver, Object> unchecked = (Function<Receiver, Object>) (Function<?, ?>) view;
    this.view = unchecked;
    this.check = check;
    return this;
  }

  /** From every state on, the test lets everything work and sees what comes of it. */
  Explorer then(Consumer<Live> test) {
    continuation = test;
    return this;
  }

  private int number(Input input) {
    return numbers.computeIfAbsent(input, added -> {
      answerNumbers.set(inputs.size(), answers.contains(added.content.getClass()));
      inputs.add(added);
      return inputs.size() - 1;
    });
  }

  private int number(Judge judge) {
    return judgeNumbers.computeIfAbsent(judge, added -> {
      judges.add(judge);
      return judges.size() - 1;
    });
  }

  /** The processes at the beginning, for a test that goes one way only. */
  Live start() {
    return new Live(first());
  }

  private int[] first() {
    int[] first = new int[n + 1];
    for (int p = 1; p <= n; p++) {
      Effect start = new Run(p, List.of()).end();
      first[p - 1] = local(start.to, new TreeSet<>(start.sent)).number;
    }
    return first;
  }

  /** Visits all states, without a judge, and returns how many there are. */
  int explore() {
    return explore(new Unjudged());
  }

  /** Visits all states and returns how many there are. */
  int explore(Judge judge) {
    int[] first = first();
    first[n] = number(judge);
    rows.add(first, -1, -1);
    for (visiting = 0; visiting < rows.size(); visiting++) {
      int[] row = rows.get(visiting);
      try {
        look(row);
        for (int p = 1; p <= n; p++) {
          expand(row, p);
        }
      } catch (AssertionError e) {
        throw new AssertionError(e.getMessage() + "\nafter\n" + path(visiting), e);
      }
    }
    return rows.size();
  }

  private void look(int[] row) {
    int[] numbers = new int[n];
    for (int p = 0; p < n; p++) {
      numbers[p] = locals.get(row[p]).state.viewNumber;
    }
    if (checked.add(numbers, -1, -1)) {
      check.accept(
          Arrays.stream(row, 0, n).mapToObj(local -> locals.get(local).state.view).toList());
    }
    if (continuation != null) {
      continuation.accept(new Live(row));
    }
  }

  private void expand(int[] row, int p) {
    Local local = locals.get(row[p - 1]);
    for (int call : calls.get(p)) {
      follow(row, local, call);
    }
    for (int from = 0; from < n; from++) {
      for (int message : locals.get(row[from]).sent[p]) {
        follow(row, local, message);
      }
    }
  }

  private void follow(int[] row, Local local, int input) {
    Step step = local.step(input);
    if (step.to == local && step.events.isEmpty()) {
      return;
    }
    if (isAnswer(input) && step.events.isEmpty() && step.to.all.equals(local.all)) {
      followAnswers(row, step.to);
      return;
    }
    int[] next = row.clone();
    next[local.process - 1] = step.to.number;
    for (Object event : step.events) {
      next[n] = number(judges.get(next[n]).after(local.process, event));
    }
    for (int p = 0; p < n && !answers.isEmpty(); p++) {
      next[p] = locals.get(next[p]).withoutLateAnswers(next).number;
    }
    rows.add(next, visiting, input);
  }

  private boolean isAnswer(int input) {
    return answerNumbers.get(input);
  }

  private void followAnswers(int[] row, Local local) {
    if (local.followedIn == visiting) {
      return; // the same answers in another order
    }
    local.followedIn = visiting;
    for (int from = 0; from < n; from++) {
      for (int message : locals.get(row[from]).sent[local.process]) {
        if (isAnswer(message)) {
          follow(row, local, message);
        }
      }
    }
  }

  /** How a state was reached, without answers that were not the last one needed. */
  private String path(int state) {
    List<String> lines = new ArrayList<>();
    for (int i = state; rows.cause(i) >= 0; i = rows.before(i)) {
      Input input = inputs.get(rows.cause(i));
      lines.add(input.from == 0 ? input.to + ": " + input.content
          : input.from + " -> " + input.to + ": " + input.content);
    }
    Collections.reverse(lines);
    return String.join("\n", lines);
  }

  /** A state of one process, and what led to it. */
  private final class State {
    private final int process;
    private final List<Integer> history;
    private final Object view;
    private final int viewNumber;
    private Effect[] effects = new Effect[0];

    State(int process, List<Integer> history, Object view) {
      this.process = process;
      this.history = history;
      this.view = view;
      this.viewNumber = viewNumbers.computeIfAbsent(view, added -> viewNumbers.size());
    }

    Effect effect(int input) {
      if (input >= effects.length) {
        effects = Arrays.copyOf(effects, inputs.size());
      }
      if (effects[input] == null) {
        boolean again = inputs.get(input).from == 0 && history.contains(input);
        effects[input] = again ? new Effect(this, List.of(), List.of()) : run(input);
      }
      return effects[input];
    }

    private Effect run(int input) {
      Run run = new Run(process, history);
      run.take(input);
      return run.end();
    }
  }

  private Local local(State state, TreeSet<Integer> sent) {
    return known.computeIfAbsent(List.of(state, sent), added -> new Local(state, sent));
  }

  /** A state of one process, and what it has sent so far. */
  private final class Local {
    private final int number = locals.size();
    private final int process;
    private final State state;
    private final TreeSet<Integer> all;
    private final int[][] sent = new int[n + 1][];
    private final int[] sentAnswers;
    private final Map<Set<Integer>, Local> less = new HashMap<>();
    private Step[] steps = new Step[0];
    /** The last row from which answers led here. */
    private int followedIn = -1;

    Local(State state, TreeSet<Integer> all) {
      this.process = state.process;
      this.state = state;
      this.all = all;
      this.sentAnswers = all.stream().mapToInt(m -> m).filter(Explorer.this::isAnswer).toArray();
      for (int p = 1; p <= n; p++) {
        int to = p;
        sent[p] = all.stream().filter(m -> inputs.get(m).to == to).mapToInt(m -> m).toArray();
      }
      locals.add(this);
    }

    Local withoutLateAnswers(int[] row) {
      Set<Integer> late = null;
      for (int message : sentAnswers) {
        State to = locals.get(row[inputs.get(message).to - 1]).state;
        if (to.effect(message).isNothing(to)) {
          late = late == null ? new HashSet<>() : late;
          late.add(message);
        }
      }
      return late == null ? this : less.computeIfAbsent(late, this::without);
    }

    private Local without(Set<Integer> some) {
      TreeSet<Integer> rest = new TreeSet<>(all);
      rest.removeAll(some);
      return local(state, rest);
    }

    Step step(int input) {
      if (input >= steps.length) {
        steps = Arrays.copyOf(steps, inputs.size());
      }
      if (steps[input] == null) {
        Effect effect = state.effect(input);
        TreeSet<Integer> more = new TreeSet<>(all);
        more.addAll(effect.sent);
        steps[input] = new Step(local(effect.to, more), effect.events);
      }
      return steps[input];
    }
  }

  /** The processes in one state; all that they have sent is still under way. */
  final class Live {
    private final List<Run> runs = new ArrayList<>();
    private final Set<Integer> connected = new TreeSet<>();

    Live(int[] row) {
      for (int p = 1; p <= n; p++) {
        Local local = locals.get(row[p - 1]);
        Run run = new Run(p, local.state.history);
        run.sent.clear();
        local.all.forEach(message -> run.sent.add(inputs.get(message)));
        runs.add(run);
        connected.add(p);
      }
    }

    /** That process; the class is that of the factory. */
    <P extends Receiver> P process(int p) {
      // As for calls.
      @SuppressWarnings("unchecked")
      P process = (P) runs.get(p - 1).receiver;
      return process;
    }

    /** From now on only messages among these processes arrive; all others are lost. */
    void connect(Integer... processes) {
      connected.clear();
      connected.addAll(List.of(processes));
    }

    /** All that is under way is lost. */
    void lose() {
      runs.forEach(run -> run.sent.clear());
    }

    /** Delivers everything, also what comes of it. */
    void deliver() {
      boolean more = true;
      while (more) {
        more = false;
        for (Run run : runs) {
          List<Input> sent = List.copyOf(run.sent);
          run.sent.clear();
          sent.stream().filter(m -> connected.contains(m.to) && connected.contains(m.from))
              .forEach(m -> runs.get(m.to - 1).receiver.receive(m.from, m.content));
          more |= !sent.isEmpty();
        }
      }
    }
  }

  /** A process that is run once more, from the beginning. */
  private final class Run implements Channels {
    private final int process;
    private final Receiver receiver;
    private final List<Integer> history = new ArrayList<>();
    private final List<Input> sent = new ArrayList<>();
    private final List<Object> events = new ArrayList<>();

    Run(int process, List<Integer> history) {
      this.process = process;
      this.receiver = factory.create(this, this::judge);
      history.forEach(this::take);
      if (!history.isEmpty()) {
        sent.clear();
      }
      events.clear();
    }

    private void judge(Object event) {
      events.add(event);
    }

    void take(int number) {
      history.add(number);
      Input input = inputs.get(number);
      if (input.content instanceof Call call) {
        call.action.accept(receiver);
      } else {
        receiver.receive(input.from, input.content);
      }
    }

    Effect end() {
      BitSet done = new BitSet();
      history.stream().filter(calls.get(process)::contains).forEach(done::set);
      State state = states.computeIfAbsent(
          List.of(process, Fingerprint.of(receiver, ignored, values), done),
          added -> new State(process, history, view.apply(receiver)));
      return new Effect(
          state, sent.stream().map(Explorer.this::number).toList(), List.copyOf(events));
    }

    @Override
    public int self() {
      return process;
    }

    @Override
    public int n() {
      return n;
    }

    @Override
    public void send(int to, Object message) {
      sent.add(new Input(process, to, message));
    }
  }
}
