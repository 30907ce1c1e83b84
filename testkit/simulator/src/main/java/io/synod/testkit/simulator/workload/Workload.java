package io.synod.testkit.simulator.workload;

import io.synod.api.replication.ReadMode;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.node.Endpoint;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The clients of a run and their common state. */
public final class Workload {
  private final String name;
  private final Observer observer;
  private final List<ClientProgram> clients = new ArrayList<>();
  private final List<LocalSubmitter> submitters = new ArrayList<>();
  private final EventSimulator simulator;
  private final RawClient raw;
  private final ClientRoutes routes;
  private final ClientParts parts;
  private final long thinkNanos;
  private final boolean repeats;
  private final Application application;
  private final HistoryRecorder history;
  private final boolean clocksHold;
  private long commands;
  private long reads;
  private long expiredSessions;
  private long refusalsOfFullGateways;
  private boolean idle;
  private boolean finishing;

  public Workload(EventSimulator simulator, Observer observer, List<SimulatedNode> nodes,
      Application application, Load load) {
    this(simulator, observer, nodes, application, load, ClientRoutes.to(nodes));
  }

  /** Each group gets other random numbers than the other workloads of the run. */
  public Workload(EventSimulator simulator, Observer observer, List<? extends Endpoint> nodes,
      Application application, Load load, ClientRoutes routes) {
    this.name = routes.group().map(group -> group + " ").orElse("");
    this.simulator = simulator;
    this.routes = routes;
    this.parts = ClientParts.of(load.alteration());
    this.observer = observer;
    this.repeats = load.repeats();
    this.clocksHold = load.clocksHold();
    SeededRandom random = simulator.stream(name + "workload");
    this.thinkNanos = load.thinkNanos() / 2 + random.nextLong(load.thinkNanos());
    this.application = application;
    this.history = new HistoryRecorder(simulator, application.history());
    for (int i = 0; i < load.clients(); i++) {
      clients.add(new ClientProgram(this, simulator, i));
    }
    this.raw = new RawClient(this, simulator, nodes, load.clients());
    for (Endpoint node : nodes) {
      submitters.add(new LocalSubmitter(this, simulator, node));
    }
  }

  /**
   * The load: the number of clients and their average pause between two requests.
   *
   * @param clocksHold whether clocks stay within the bound that leases rely on
   */
  public record Load(
      int clients, long thinkNanos, boolean repeats, boolean clocksHold, Alteration alteration) {}

  public void start() {
    clients.forEach(ClientProgram::start);
    if (!clients.isEmpty()) {
      raw.start();
    }
    submitters.forEach(LocalSubmitter::start);
  }

  /** While it is idle, nobody begins a request. */
  public void idle(boolean is) {
    idle = is;
  }

  boolean isIdle() {
    return idle;
  }

  /** Makes the program at that node submit one more command now. */
  public void submitThrough(int node) {
    submitters.get(node).submitNow();
  }

  /** The program that submits commands through that node. */
  public LocalSubmitter submitter(int node) {
    return submitters.get(node);
  }

  /** Adds a program that submits only on request. The index of its node is the next free one. */
  public void addSubmitter(Endpoint node) {
    submitters.add(new LocalSubmitter(this, simulator, node));
  }

  public int submitters() {
    return submitters.size();
  }

  /** Further clients with that request time-out. Once in a run. */
  public Crowd crowd(int count, Duration timeout) {
    return new Crowd(this, simulator, count, timeout);
  }

  /** How many commands of the programs at the nodes were applied and answered. */
  public long acknowledged() {
    return submitters.stream().mapToLong(LocalSubmitter::acknowledged).sum();
  }

  /** How often a client has been told that its session has expired. */
  public long expiredSessions() {
    return expiredSessions;
  }

  void sessionExpired() {
    expiredSessions++;
  }

  /** How often a gateway has had no memory for a request, so that no replica has seen it. */
  public long refusalsOfFullGateways() {
    return refusalsOfFullGateways;
  }

  void gatewayWasFull() {
    refusalsOfFullGateways++;
  }

  /** Makes a client read at that node under the lease. */
  public void leaseRead(int node) {
    if (!clients.isEmpty()) {
      raw.read(node, ReadMode.LEASE);
    }
  }

  /** Every client sends one more request and then waits for its answers. */
  public void finish() {
    finishing = true;
    clients.forEach(ClientProgram::finish);
    submitters.forEach(LocalSubmitter::finish);
  }

  public boolean satisfied() {
    return clients.stream().allMatch(ClientProgram::satisfied)
        && submitters.stream().allMatch(LocalSubmitter::satisfied);
  }

  /** The clients that still wait, for messages. */
  public String waiting() {
    return clients.stream().filter(client -> !client.satisfied()).findFirst()
        .map(ClientProgram::waitingFor)
        .orElse("a command that a node submitted by itself is not answered");
  }

  /** Whether reads in that mode must be linearizable. */
  boolean judges(ReadMode mode) {
    return clocksHold || mode != ReadMode.LEASE;
  }

  String name() {
    return name;
  }

  Observer observer() {
    return observer;
  }

  long thinkNanos() {
    return thinkNanos;
  }

  int window() {
    return 16;
  }

  double reads() {
    return 0.3;
  }

  /** Whether connections break, and the raw client repeats its commands. */
  boolean hasFaults() {
    return repeats && !finishing;
  }

  boolean isFinishing() {
    return finishing;
  }

  RawClient raw() {
    return raw;
  }

  ClientRoutes routes() {
    return routes;
  }

  ClientParts parts() {
    return parts;
  }

  public Application application() {
    return application;
  }

  public HistoryRecorder history() {
    return history;
  }

  void counted() {
    commands++;
  }

  public long commands() {
    return commands;
  }

  long nextRead() {
    return ++reads;
  }
}
