package io.synod.typed;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.ComparedOutcomes;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.StateMachine;
import io.synod.typed.codec.Codecs;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** One replica of a typed state machine, without a node. */
public final class Replica<S> {
  private final Types<S> types;
  private final TypedStateMachine<S> machine;
  private final TypedClient<S> client;
  private final List<byte[]> events = new ArrayList<>();
  private final List<byte[]> outcomes = new ArrayList<>();
  private final List<byte[]> compared = new ArrayList<>();
  private int logFormat = 1;
  private long instance;

  /** A replica that has applied nothing. */
  public Replica(Types<S> types, S initial) {
    machine = new TypedStateMachine<>(types, initial);
    this.types = types;
    client = client(ClientTime.REAL);
  }

  /** For the tests of the serializer. */
  public static Codecs codecsOf(Types<?> types) {
    return types.codecs();
  }

  public S state() {
    return machine.state();
  }

  /** Later commands have this format of the log. */
  public Replica<S> inFormat(int version) {
    logFormat = version;
    return this;
  }

  /** Submits to this replica only. */
  public TypedClient<S> client() {
    return client;
  }

  public List<byte[]> events() {
    return events;
  }

  /** The results and events. */
  List<byte[]> outcomes() {
    return Stream.concat(outcomes.stream(), events.stream()).toList();
  }

  /** What replicas would compare in the place of some of these. */
  List<byte[]> compared() {
    return compared;
  }

  public LogicalState logicalState() {
    return machine.logicalState(context()).orElseThrow();
  }

  /** The same with another clock. */
  public TypedClient<S> client(ClientTime time) {
    return time.client(types,
        command -> CompletableFuture.completedStage(apply(command)),
        (mode, index, query) -> CompletableFuture.completedStage(answer(query)));
  }

  ReadOutcome.Answer answer(byte[] query) {
    return new ReadOutcome.Answer(
        InstanceId.of(instance), machine.query(context(), ByteBuffer.wrap(query)));
  }

  public TypedStateMachine<S> machine() {
    return machine;
  }

  /** The bytes from which a node computes the hash of the state. */
  public byte[] logicalContent() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    logicalState().content().writeTo(out);
    return out.toByteArray();
  }

  /** Applies a command 1 s of log time after the last one. */
  public Outcome apply(byte[] command) {
    instance++;
    try {
      byte[] result = machine.apply(context(), ByteBuffer.wrap(command));
      outcomes.add(result);
      return new Outcome.Applied(InstanceId.of(instance), result);
    } catch (CommandRejectedException e) {
      return new Outcome.Rejected(Outcome.Rejected.Reason.STATE_MACHINE, e.getMessage());
    }
  }

  private interface Log extends StateMachine.Context, ComparedOutcomes {}

  private StateMachine.Context context() {
    long now = instance;
    return new Log() {
      @Override
      public void compareNextAs(byte[] bytes) {
        compared.add(bytes);
      }

      @Override
      public InstanceId instance() {
        return InstanceId.of(now);
      }

      @Override
      public long timeMillis() {
        return now * 1000;
      }

      @Override
      public void emit(byte[] event) {
        events.add(event);
      }

      @Override
      public int logFormat() {
        return logFormat;
      }
    };
  }

  public byte[] snapshot() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.snapshot().writeTo(out);
    return out.toByteArray();
  }

  public void restore(byte[] snapshot) throws IOException {
    machine.restore(new ByteArrayInputStream(snapshot));
  }
}
