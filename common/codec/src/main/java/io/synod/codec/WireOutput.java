package io.synod.codec;

import com.esotericsoftware.kryo.kryo5.io.Output;
import io.synod.api.abd.Tag;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.LogPoint;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.StoreMark;
import io.synod.api.model.StoreStart;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.replication.Outcome;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.ToLongFunction;

/**
 * Writes the fields of records, which {@link WireInput} reads. Refuses values that the reader would
 * refuse, so that an invalid number is found where it was made.
 */
final class WireOutput extends Output {
  private static final int INITIAL = 16 * 1024;
  /** A buffer that is larger than this after a large message is replaced. */
  private static final int KEPT = 8 * 1024 * 1024;

  /** From this size on, a separate part is cheaper than a copy. */
  private static final int PART = 4 * 1024;

  private ByteBuffer view;
  /** The finished parts. */
  private final List<ByteBuffer> parts = new ArrayList<>();
  /** Most messages are one part, and need no new object. */
  private List<ByteBuffer> onlyView;
  private boolean inParts;
  /** Where the unfinished part begins in the buffer. */
  private int partStart;

  WireOutput() {
    super(INITIAL, -1);
    viewBuffer();
  }

  private void viewBuffer() {
    view = ByteBuffer.wrap(getBuffer());
    onlyView = List.of(view);
  }

  /** Starts again at the beginning of the buffer. */
  void begin() {
    if (getBuffer().length > KEPT) {
      setBuffer(new byte[INITIAL], -1);
    }
    setPosition(0);
    parts.clear();
    inParts = false;
  }

  /** As {@link #begin}, but large arrays are not copied: see {@link #writtenParts}. */
  void beginParts() {
    begin();
    inParts = true;
    partStart = 0;
  }

  /** Everything written since {@link #beginParts}: pieces of the buffer, and the large arrays. */
  List<ByteBuffer> writtenParts() {
    if (parts.isEmpty()) {
      written();
      return onlyView;
    }
    finishPart();
    List<ByteBuffer> all = List.copyOf(parts);
    parts.clear();
    return all;
  }

  private void finishPart() {
    if (partStart < position()) {
      parts.add(ByteBuffer.wrap(getBuffer(), partStart, position() - partStart));
      partStart = position();
    }
  }

  /** Everything written since {@link #begin}; not a copy. */
  ByteBuffer written() {
    if (view.array() != getBuffer()) {
      viewBuffer();
    }
    view.limit(position()).position(0);
    return view;
  }

  /** A count, index or watermark. */
  void number(long value) {
    if (value < 0 || value > WireInput.MAX_NUMBER) {
      throw new IllegalArgumentException("not encodable: the number " + value);
    }
    writeVarLong(value, true);
  }

  /** A number that may be negative, such as a nonce; small ones take few bytes. */
  void any(long value) {
    writeVarLong(value, false);
  }

  void count(int value) {
    if (value < 0) {
      throw new IllegalArgumentException("not encodable: the count " + value);
    }
    writeVarInt(value, true);
  }

  void bytes(byte[] value) {
    writeVarInt(value.length, true);
    if (inParts && value.length >= PART) {
      finishPart();
      parts.add(ByteBuffer.wrap(value));
    } else {
      writeBytes(value, 0, value.length);
    }
  }

  void text(String value) {
    bytes(value.getBytes(StandardCharsets.UTF_8));
  }

  void texts(SortedMap<String, String> values) {
    writeVarInt(values.size(), true);
    values.forEach((key, value) -> {
      text(key);
      text(value);
    });
  }

  void node(NodeId id) {
    String name = id.name();
    int length = name.length();
    writeByte(length);
    for (int i = 0; i < length; i++) {
      writeByte(name.charAt(i));
    }
  }

  void optionalNode(Optional<NodeId> id) {
    writeBoolean(id.isPresent());
    id.ifPresent(this::node);
  }

  void nodes(List<NodeId> ids) {
    writeVarInt(ids.size(), true);
    ids.forEach(this::node);
  }

  void ballot(Ballot ballot) {
    writeVarLong(ballot.n(), true);
    node(ballot.proposer());
    writeVarInt(ballot.k(), true);
  }

  void instance(InstanceId instance) {
    number(instance.number());
  }

  void era(Era era) {
    number(era.number());
  }

  void incarnation(Incarnation incarnation) {
    writeLong(incarnation.number());
  }

  void value(Value value) {
    bytes(value.bytes());
  }

  void values(List<Value> values) {
    int size = values.size();
    writeVarInt(size, true);
    for (int i = 0; i < size; i++) {
      value(values.get(i));
    }
  }

  void blobs(List<byte[]> blobs) {
    int size = blobs.size();
    writeVarInt(size, true);
    for (int i = 0; i < size; i++) {
      bytes(blobs.get(i));
    }
  }

  void votes(List<Vote> votes) {
    writeVarInt(votes.size(), true);
    for (Vote vote : votes) {
      instance(vote.instance());
      ballot(vote.ballot());
      value(vote.value());
    }
  }

  void tag(Tag tag) {
    writeVarLong(tag.sequence(), true);
    node(tag.writer());
  }

  void tags(Map<String, Tag> tags) {
    writeVarInt(tags.size(), true);
    tags.forEach((name, tag) -> {
      text(name);
      tag(tag);
    });
  }

  /** Writes only outcomes that the log decides. */
  void outcome(Outcome outcome) {
    if (outcome instanceof Outcome.Applied applied) {
      writeByte(WireInput.APPLIED);
      instance(applied.instance());
      bytes(applied.result());
    } else if (outcome instanceof Outcome.ResultDropped dropped) {
      writeByte(WireInput.RESULT_DROPPED);
      instance(dropped.instance());
      text(dropped.detail());
    } else if (outcome instanceof Outcome.Rejected rejected) {
      writeByte(WireInput.REJECTED);
      WireEnums.REJECTIONS.write(this, rejected.reason());
      text(rejected.detail());
    } else {
      throw new IllegalArgumentException("not encodable: " + outcome);
    }
  }

  /** A map in the order of its keys; {@code number} always takes eight bytes. */
  <T> void byNode(Map<NodeId, T> map, ToLongFunction<T> number) {
    writeVarInt(map.size(), true);
    map.forEach((id, value) -> {
      node(id);
      writeLong(number.applyAsLong(value));
    });
  }

  void start(StoreStart start) {
    number(start.epoch());
    writeLong(start.number());
  }

  void starts(List<StoreStart> starts) {
    writeVarInt(starts.size(), true);
    starts.forEach(this::start);
  }

  void logPoint(LogPoint point) {
    instance(point.instance());
    writeLong(point.digest());
  }

  void mark(StoreMark mark) {
    start(mark.start());
    ballot(mark.promised());
    instance(mark.knownUpTo());
  }

  void phase1c(Phase1c phase1c) {
    ballot(phase1c.ballot());
    era(phase1c.era());
    configuration(phase1c.configuration());
    instance(phase1c.firstUndecided());
    values(phase1c.safeValues());
  }

  void eras(KnownConfigurations eras) {
    era(eras.active());
    era(eras.latestDecided());
    configurations(eras.configurations());
  }

  void configurations(Map<Era, Configuration> configurations) {
    writeVarInt(configurations.size(), true);
    configurations.forEach((era, configuration) -> {
      era(era);
      configuration(configuration);
    });
  }

  /**
   * If there is a mode, it comes first, after a 0, which is not a valid number of members. So a
   * configuration without a mode needs no additional byte.
   */
  void configuration(Configuration configuration) {
    configuration.mode().ifPresent(mode -> {
      writeVarInt(WireInput.MODE_FOLLOWS, true);
      WireEnums.CONSENSUS_MODES.write(this, mode);
    });
    writeVarInt(configuration.members().size(), true);
    for (Member member : configuration.members()) {
      node(member.id());
      incarnation(member.incarnation());
      text(member.acceptor().toString());
      WireEnums.ROLES.write(this, member.role());
    }
    text(configuration.quorumAndAuthority());
  }
}
