package io.synod.testkit.simulator.replay;

import io.synod.api.replication.StateMachine;
import io.synod.testkit.decorator.ForwardingMachine;
import io.synod.typed.Context;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The first logs of a simulation with their queries: as much as a new JVM replays in a second. */
public final class RecordedLogs {
  private static final int MAX_CALLS = 10_000;
  private static final int MAX_BYTES = 32 << 20;

  private final List<Log> logs = new ArrayList<>();
  private int calls;
  private long bytes;

  /** Of one run, or of one of its groups. */
  record Log(long seed, List<MachineCall> calls) {}

  /** Records the calls of a model, because it gets a whole log in order. */
  public StateMachine around(StateMachine model, long seed) {
    if (isFull()) {
      return model;
    }
    Log log = new Log(seed, new ArrayList<>());
    logs.add(log);
    return new Recorder(model, log);
  }

  List<Log> all() {
    return logs;
  }

  private boolean isFull() {
    return calls >= MAX_CALLS || bytes >= MAX_BYTES;
  }

  private final class Recorder extends ForwardingMachine {
    private final Log log;
    private MachineCall.When when = MachineCall.When.START;

    Recorder(StateMachine model, Log log) {
      super(model);
      this.log = log;
    }

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      add(MachineCall.Kind.COMMAND, context, command);
      return super.apply(context, command);
    }

    @Override
    public void applyNote(ByteBuffer note) {
      add(MachineCall.Kind.NOTE, when, note);
      super.applyNote(note);
    }

    @Override
    public byte[] query(Context context, ByteBuffer query) {
      add(MachineCall.Kind.QUERY, context, query);
      return super.query(context, query);
    }

    private void add(MachineCall.Kind kind, Context context, ByteBuffer buffer) {
      if (!isFull()) {
        byte[] input = new byte[buffer.remaining()];
        buffer.get(buffer.position(), input);
        when = MachineCall.When.of(context, event -> {});
        log.calls().add(new MachineCall(kind, input, when));
        calls++;
        bytes += input.length;
      }
    }
  }
}
