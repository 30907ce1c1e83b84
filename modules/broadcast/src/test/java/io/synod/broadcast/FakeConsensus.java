package io.synod.broadcast;

import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.event.ConsensusEvent;
import io.synod.api.event.ConsensusEvent.ConfigurationSwitched;
import io.synod.api.event.RegisterEvent;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A proposer that becomes ready, decides and is deposed when the test says so. */
final class FakeConsensus implements RoundBasedConsensus {
  private final List<InstanceId> led = new ArrayList<>();
  private final List<Value> proposed = new ArrayList<>();
  private final List<Ballot> seen = new ArrayList<>();
  private Consumer<ConsensusEvent> receiver = event -> { };
  private Status status = Status.IDLE;
  private Era era = Era.ZERO;
  private Optional<Ballot> ballot = Optional.empty();
  private Runnable onSeen = () -> { };
  private InstanceId reported = InstanceId.NONE;
  private InstanceId next = InstanceId.NONE;
  private int decided;
  private boolean grown;
  private boolean leased;
  private long confirmsAsked;
  private long confirmed;

  List<InstanceId> led() {
    return led;
  }

  List<Value> proposed() {
    return proposed;
  }

  List<Ballot> seen() {
    return seen;
  }

  /** Runs a check when the broadcast reports a ballot. */
  void onSeen(Runnable look) {
    onSeen = look;
  }

  InstanceId reported() {
    return reported;
  }

  void becomeReady() {
    status = Status.READY;
    receiver.accept(new ConsensusEvent.Ready(Samples.MINE));
  }

  /** Decides the oldest undecided proposal. */
  void decideNext() {
    Value value = proposed.get(decided++);
    InstanceId at = next;
    next = next.next();
    receiver.accept(new ConsensusEvent.Decided(Samples.MINE, at, List.of(value)));
  }

  void depose(boolean wasReady) {
    status = Status.IDLE;
    decided = proposed.size();
    receiver.accept(new ConsensusEvent.Deposed(Samples.RIVAL, wasReady));
  }

  void confirmAll() {
    confirmed = confirmsAsked;
    receiver.accept(new ConsensusEvent.LeadershipConfirmed(confirmed));
  }

  /** How many requests are not confirmed. */
  long unconfirmed() {
    return confirmsAsked - confirmed;
  }

  @Override
  public void onEvent(Consumer<ConsensusEvent> to) {
    receiver = to;
  }

  @Override
  public void handle(RegisterEvent event) {
    throw new AssertionError("there is no register");
  }

  @Override
  public void resume() {
    // it never waits
  }

  @Override
  public void lead(InstanceId undecided) {
    led.add(undecided);
    next = undecided;
    status = Status.PREPARING;
  }

  @Override
  public void resign() {
    status = Status.IDLE;
  }

  @Override
  public Status status() {
    return status;
  }

  @Override
  public void propose(Value value) {
    proposed.add(value);
    grown = true;
  }

  @Override
  public void reconfigureThroughMaster(Reconfigure change) {
    throw new UnsupportedOperationException("the log decides the eras");
  }

  @Override
  public Era era() {
    return era;
  }

  /** Continues with a ballot in this era. */
  void handOver(Era to) {
    era = to;
    receiver.accept(new ConfigurationSwitched(Samples.MINE, to));
  }

  @Override
  public int inFlight() {
    return proposed.size() - decided;
  }

  @Override
  public long inFlightBytes() {
    return proposed.subList(decided, proposed.size()).stream().mapToLong(Value::size).sum();
  }

  @Override
  public boolean flush() {
    boolean was = grown;
    grown = false;
    return was;
  }

  @Override
  public Optional<Ballot> ballot() {
    return ballot;
  }

  void continueIn(Ballot later) {
    ballot = Optional.of(later);
  }

  @Override
  public void onBallotSeen(Ballot ballot) {
    seen.add(ballot);
    onSeen.run();
  }

  @Override
  public void onDecided(InstanceId upTo) {
    reported = upTo;
  }

  @Override
  public boolean holdsLease() {
    return status == Status.READY && leased;
  }

  void leased(boolean holds) {
    leased = holds;
  }

  @Override
  public long confirm() {
    return ++confirmsAsked;
  }
}
