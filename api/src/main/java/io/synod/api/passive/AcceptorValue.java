package io.synod.api.passive;

import io.synod.api.model.Ballot;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Release;
import io.synod.api.storage.DurableRecord;
import io.synod.api.transport.MessageCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * Everything that a {@link ConditionalAcceptor} keeps. It is one value, so each step is atomic.
 * Immutable.
 *
 * @param number counts the writes, so that no value ever equals an earlier one
 * @param openings how often each process has opened the acceptor
 */
record AcceptorValue(
    String cluster, NodeId member, Incarnation incarnation, long number,
    Map<NodeId, Long> openings, AcceptorSummary content) {
  private static final long MAGIC = 0x53594e4f44_434153L; // SYNODCAS
  private static final int FORMAT = 1;
  private static final int CHECKSUM_BYTES = 4;
  /** Instance, ballot and length of a vote. */
  private static final int VOTE_OVERHEAD = 100;

  AcceptorValue {
    openings = Collections.unmodifiableMap(new TreeMap<>(openings));
  }

  /** The value of a new acceptor. */
  static AcceptorValue empty(String cluster, NodeId member, Incarnation incarnation) {
    return new AcceptorValue(
        cluster, member, incarnation, 0, Map.of(), AcceptorSummary.of(List.of()));
  }

  long openingsOf(NodeId process) {
    return openings.getOrDefault(process, 0L);
  }

  /** The next value, in which {@code process} has opened the acceptor once more. */
  AcceptorValue opened(NodeId process) {
    Map<NodeId, Long> more = new TreeMap<>(openings);
    more.merge(process, 1L, Long::sum);
    return new AcceptorValue(cluster, member, incarnation, number + 1, more, content);
  }

  /**
   * The next value after a step of {@code process}. If a higher ballot is promised, or a later era
   * is adopted, only those records have an effect that are true in any ballot.
   */
  AcceptorValue after(BlockUpdate update, NodeId process) {
    AcceptorSummary next = content;
    AcceptorSummary spoken = AcceptorSummary.spoken(update.records());
    if (!spoken.nothing() && !refuses(update.ballot(), spoken)) {
      next = withoutEarlierEras(next.after(spoken, process), spoken);
    }
    AcceptorSummary facts = AcceptorSummary.facts(update.records());
    if (!facts.nothing()) {
      next = next.after(facts, process);
    }
    return new AcceptorValue(cluster, member, incarnation, number + 1, openings, next);
  }

  /**
   * Cheap Paxos: an auxiliary deletes its votes of earlier eras when it is needed in a later one,
   * because the main acceptors of the active era have everything that was decided there on disk.
   */
  private AcceptorSummary withoutEarlierEras(AcceptorSummary next, AcceptorSummary spoken) {
    return spoken.phase1c()
        .filter(phase1c -> isOfEarlierEra() && phase1c.configuration().isAuxiliary(member))
        .map(phase1c -> next.withoutVotesBelow(phase1c.firstUndecided())).orElse(next);
  }

  /** Whether all votes belong to eras before the active one. */
  private boolean isOfEarlierEra() {
    return content.merged().adopted().compareTo(content.merged().active()) < 0;
  }

  /**
   * The size of the votes that are needed after the next step, which deletes those up to
   * durablePrefix.
   */
  long voteBytes(InstanceId durablePrefix) {
    return isOfEarlierEra() ? 0 : content.merged().votes().stream()
        .filter(vote -> durablePrefix.before(vote.instance()))
        .mapToLong(vote -> vote.value().size() + VOTE_OVERHEAD).sum();
  }

  private boolean refuses(Ballot ballot, AcceptorSummary spoken) {
    boolean leavesEra = spoken.phase1c().isPresent() && !spoken.replaces()
        && spoken.phase1c().get().era().compareTo(content.merged().adopted()) < 0;
    return !spoken.replaces() && ballot.before(content.merged().promised()) || leavesEra;
  }

  byte[] encode(MessageCodec codec) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeLong(MAGIC);
      out.writeInt(FORMAT);
      out.writeUTF(cluster);
      out.writeUTF(member.name());
      out.writeLong(incarnation.number());
      out.writeLong(number);
      out.writeInt(openings.size());
      for (Map.Entry<NodeId, Long> entry : openings.entrySet()) {
        out.writeUTF(entry.getKey().name());
        out.writeLong(entry.getValue());
      }
      List<DurableRecord> records = content.records();
      out.writeInt(records.size());
      for (DurableRecord record : records) {
        ByteBuffer encoded = codec.encodeRecord(record);
        byte[] copy = new byte[encoded.remaining()];
        encoded.get(copy);
        out.writeInt(copy.length);
        out.write(copy);
      }
      out.writeInt(checksum(bytes.toByteArray(), bytes.size()));
    } catch (IOException e) {
      throw new UncheckedIOException("memory cannot fail", e);
    }
    return bytes.toByteArray();
  }

  /** Reads what {@link #encode} wrote; the message of the exception says what is wrong. */
  static AcceptorValue decode(byte[] bytes, MessageCodec codec) throws IOException {
    int end = bytes.length - CHECKSUM_BYTES;
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      if (in.readLong() != MAGIC) {
        throw new IOException("it was not written by Synod");
      }
      int format = in.readInt();
      if (format != FORMAT) {
        throw new IOException(Release.current().cannotRead("it", format, FORMAT));
      }
      if (ByteBuffer.wrap(bytes).getInt(end) != checksum(bytes, end)) {
        throw new IOException("its checksum is wrong");
      }
      return read(in, codec);
    } catch (EOFException e) {
      throw new IOException("it is too short: " + bytes.length + " bytes", e);
    } catch (MessageCodec.MalformedException e) {
      throw new IOException("a record in it cannot be read: " + e.getMessage(), e);
    } catch (IllegalArgumentException e) {
      throw new IOException("it is damaged: " + e.getMessage(), e);
    }
  }

  private static AcceptorValue read(DataInputStream in, MessageCodec codec)
      throws IOException, MessageCodec.MalformedException {
    String cluster = in.readUTF();
    NodeId member = NodeId.of(in.readUTF());
    Incarnation incarnation = new Incarnation(in.readLong());
    long number = in.readLong();
    Map<NodeId, Long> openings = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      openings.put(NodeId.of(in.readUTF()), in.readLong());
    }
    List<DurableRecord> records = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      records.add(codec.decodeRecord(ByteBuffer.wrap(in.readNBytes(in.readInt()))));
    }
    return new AcceptorValue(
        cluster, member, incarnation, number, openings, AcceptorSummary.of(records));
  }

  private static int checksum(byte[] bytes, int length) {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes, 0, length);
    return (int) checksum.getValue();
  }
}
