package io.synod.abd;

import io.synod.api.abd.AtomicRegisters;
import io.synod.api.abd.Tag;
import io.synod.api.message.AbdMessage.Write;
import io.synod.api.model.NodeId;
import io.synod.peers.retransmission.AskedPeers;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * This node's copy of the register in which one member asks for help with a snapshot.
 *
 * <p>A question has an even sequence number and lists names. Only the owner writes questions. Any
 * node may write the answer, with the next odd number. So an answer replaces exactly its question,
 * and a late answer never replaces a later question. A copy is sent only when it is on disk, so no
 * question that another node has seen shares its number with one after a restart.
 *
 * <p>Any answer is correct, so no step waits for a quorum. Lost messages and cut links are covered
 * thus: a node that is disturbed repeats the question, replicas pass it on to those who still
 * write, and a node that has something newer sends that back.
 */
final class HelpRegister {
  /**
   * With the owner after it, this is longer than any name that a program may use. The messages and
   * the journals of all releases carry names of any length.
   */
  static final String PREFIX = "snapshot".repeat(AtomicRegisters.MAX_NAME_LENGTH / 8) + "/";

  private final String name;
  private final NodeId self;
  private final List<NodeId> peers;
  private final RegisterCopies copies;
  private final QuorumRequests requests;
  private final Set<NodeId> told = new TreeSet<>();
  private Set<String> wanted = new TreeSet<>();
  private long sequence;
  private AskedPeers sent;

  HelpRegister(
      NodeId owner, NodeId self, List<NodeId> peers, RegisterCopies copies,
      QuorumRequests requests) {
    this.name = PREFIX + owner.name();
    this.self = self;
    this.peers = peers;
    this.copies = copies;
    this.requests = requests;
    this.sent = requests.nobodyAsked();
    refresh();
  }

  String name() {
    return name;
  }

  long sequence() {
    return sequence;
  }

  byte[] value() {
    return copies.value(name);
  }

  /** The names in the open question, in their order; empty if no question is open. */
  Set<String> wanted() {
    return wanted;
  }

  void ask(List<String> names) {
    write((sequence | 1) + 1, NamedValues.encode(NamedValues.onlyNames(names)));
  }

  /** Answers the open question. */
  void answer(byte[] values) {
    write(sequence + 1, values);
  }

  void tellAll() {
    peers.forEach(this::tell);
  }

  /** The replica has handled a write of this register. */
  void received(NodeId from, Write write) {
    refresh();
    told.clear();
    long theirs = write.tag().sequence();
    if (isQuestion(theirs) && theirs < sequence) {
      tell(from);
    }
  }

  /** That node writes a wanted register, so it may not know the question. */
  void disturbedBy(NodeId writer) {
    if (!writer.equals(self) && told.add(writer)) {
      tell(writer);
    }
  }

  private void write(long next, byte[] value) {
    copies.keep(name, new Tag(next, self), value);
    refresh();
    tellAll();
  }

  private void tell(NodeId peer) {
    sent.ask(peer, () -> requests.offer(peer, name, copies.tag(name), value()));
  }

  private void refresh() {
    long stored = copies.tag(name).sequence();
    if (stored != sequence) {
      sequence = stored;
      sent = requests.nobodyAsked();
      wanted = isQuestion(stored)
          ? NamedValues.decode(value()).map(SortedMap::keySet).orElseGet(TreeSet::new)
          : new TreeSet<>();
    }
  }

  private static boolean isQuestion(long number) {
    return number % 2 == 0;
  }
}
