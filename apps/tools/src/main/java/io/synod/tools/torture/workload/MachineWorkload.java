package io.synod.tools.torture.workload;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.transport.PeerAddress;
import io.synod.client.SynodClient;
import io.synod.testkit.cluster.Wait;
import io.synod.testkit.simulator.TestedMachine;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.cluster.TorturePlan;
import io.synod.tools.torture.machine.MachineServer;
import io.synod.tools.torture.machine.MachineTrace;
import io.synod.tools.workload.Answer;
import io.synod.tools.workload.LoadMeter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The commands and queries of a user's state machine. */
public final class MachineWorkload implements Workload {
  private static final Duration ANSWER = Duration.ofSeconds(6);
  private static final int MAX_PAUSE_MILLIS = 20;
  private static final long PAUSE_MILLIS = 200;
  private static final int PROBE = -1;

  private final TorturePlan plan;
  private final TortureCluster cluster;
  private final LoadMeter meter;
  private final TestedMachine machine;
  private final List<MachineCall> calls = new ArrayList<>();
  private final List<Period> withoutLeases = new ArrayList<>();

  public MachineWorkload(
      TorturePlan plan, TortureCluster cluster, LoadMeter meter, String machine) {
    this.plan = plan;
    this.cluster = cluster;
    this.meter = meter;
    this.machine = MachineServer.load(machine);
  }

  private SynodClient client(List<PeerAddress> nodes) {
    return new JavaClients(cluster).connect(nodes, ANSWER);
  }

  @Override
  public Runnable client(int number, CountDownLatch end) {
    ReadMode mode = number % 2 == 0 ? ReadMode.LINEARIZABLE : ReadMode.LEASE;
    Random random = new Random(plan.seed() + number);
    return () -> {
      try (SynodClient client = client(cluster.addresses())) {
        while (!end.await(random.nextInt(MAX_PAUSE_MILLIS), TimeUnit.MILLISECONDS)) {
          if (random.nextInt(3) == 0) {
            read(client, mode, random);
          } else {
            submit(client, random);
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    };
  }

  private Answer submit(SynodClient client, Random random) {
    byte[] command = machine.command(random);
    long invoked = System.nanoTime();
    Outcome outcome = client.submit(command).toCompletableFuture().join();
    Answer answer = answer(outcome);
    meter.countChange(answer, invoked);
    add(new MachineCall.Command(command, invoked, System.nanoTime(), outcome));
    return answer;
  }

  private static Answer answer(Outcome outcome) {
    if (outcome instanceof Outcome.Applied applied) {
      return new Answer.Done(applied.instance());
    } else if (outcome instanceof Outcome.ResultDropped dropped) {
      return new Answer.Done(dropped.instance());
    } else if (outcome instanceof Outcome.Rejected rejected) {
      // If the machine itself rejects a command, the service has done its part.
      return rejected.reason() == Outcome.Rejected.Reason.STATE_MACHINE
          ? new Answer.Done(null) : new Answer.Rejected(outcome.toString());
    }
    return new Answer.Unknown(outcome.toString());
  }

  private void read(SynodClient client, ReadMode mode, Random random) {
    byte[] query = machine.query(random);
    long invoked = System.nanoTime();
    ReadOutcome outcome =
        client.read(mode, InstanceId.NONE, query).toCompletableFuture().join();
    if (outcome instanceof ReadOutcome.Answer answer) {
      meter.count(new Answer.Done(null), invoked);
      add(new MachineCall.Query(
          query, mode, invoked, System.nanoTime(), answer.index(), answer.result()));
    } else {
      meter.count(new Answer.Rejected(outcome.toString()), invoked);
    }
  }

  private synchronized void add(MachineCall call) {
    calls.add(call);
  }

  @Override
  public synchronized void ignoreLeases(Period period) {
    withoutLeases.add(period);
  }

  private boolean mayBeStale(MachineCall call) {
    return call instanceof MachineCall.Query query && query.mode() == ReadMode.LEASE
        && withoutLeases.stream()
            .anyMatch(period -> period.touches(call.invoked(), call.returned()));
  }

  @Override
  public Optional<String> refusal(int node) {
    try (SynodClient client = client(List.of(cluster.addresses().get(node)))) {
      Answer answer = submit(client, new Random(PROBE));
      return answer instanceof Answer.Done ? Optional.empty() : Optional.of(answer.toString());
    }
  }

  /** Only the user's class knows the commands of its machine. */
  @Override
  public Optional<Answer> writeLarge(int bytes, Duration timeLimit) {
    return Optional.empty();
  }

  /** Waits until all members have applied everything. {@link #check} compares what they did. */
  @Override
  public List<String> compare(List<Integer> members) throws InterruptedException {
    boolean all = Wait.until(plan.timeLimit().time(), PAUSE_MILLIS,
        () -> members.stream().map(this::applied).distinct().count() <= 1);
    return all ? List.of() : List.of("not all members have applied the whole log");
  }

  private long applied(int node) {
    return cluster.get(node, "/status").map(status -> status.path("applied").asLong()).orElse(-1L);
  }

  @Override
  public synchronized CheckResult check() throws IOException {
    MachineLog log = new MachineLog();
    try (Stream<Path> files = Files.list(cluster.directory)) {
      for (Path file : (Iterable<Path>) files.sorted()::iterator) {
        if (file.toString().endsWith(MachineTrace.SUFFIX)) {
          log.add(file.getFileName().toString(), MachineTrace.read(file));
        }
      }
    }
    calls.removeIf(this::mayBeStale);
    StateMachine model = machine.create();
    if (!(model instanceof DiskStateMachine onDisk)) {
      return new MachineCheck(log, calls).run(model);
    }
    onDisk.open(Files.createTempDirectory(cluster.directory, "model"));
    try {
      return new MachineCheck(log, calls).run(onDisk);
    } finally {
      onDisk.close();
    }
  }
}
