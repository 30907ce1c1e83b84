package io.synod.codec;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Registration;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.model.ClusterId;
import io.synod.api.storage.DurableRecord;
import io.synod.api.transport.MessageCodec;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;

/**
 * The codec of all transports and stores: writes the number of the type, then its fields. An
 * instance has one growing buffer for encoding and small caches for decoding, so each thread needs
 * its own one. Nothing here blocks or is durable.
 *
 * <p>Decoding allocates at most a small multiple of the input's size, whatever the input contains,
 * and throws only {@link MessageCodec.MalformedException}. It does not change the position of the
 * input buffer. Encoding throws {@link IllegalArgumentException} for numbers that decoding would
 * refuse, because sending them is an error of the sender.
 */
public final class KryoCodec implements MessageCodec {
  private final Kryo kryo = new Kryo(new RegisteredTypesResolver(), null);
  private final WireOutput out = new WireOutput();
  private final WireInput in = new WireInput();
  private final Supplier<ClusterId> cluster;

  /** Registers all types of the API. */
  public KryoCodec() {
    this(() -> ClusterId.NONE);
  }

  /** For the transport of a node; {@code cluster} may be called on any thread. */
  public KryoCodec(Supplier<ClusterId> cluster) {
    this.cluster = cluster;
    kryo.setRegistrationRequired(true);
    kryo.setReferences(false);
    TypeRegistry registry = new TypeRegistry(kryo);
    RegisterMessages.register(registry);
    PeerMessages.register(registry);
    ClientMessages.register(registry);
    JournalRecords.register(registry);
  }

  @Override
  public ClusterId cluster() {
    return cluster.get();
  }

  @Override
  public ByteBuffer encode(Message message) {
    return write(Labeled.sentBy(cluster(), message));
  }

  @Override
  public List<ByteBuffer> encodeInParts(Message message) {
    return writeParts(Labeled.sentBy(cluster(), message));
  }

  @Override
  public Message decode(ByteBuffer bytes) throws MalformedException {
    return Labeled.receivedBy(cluster(), read(Message.class, bytes));
  }

  @Override
  public ByteBuffer encodeClient(ClientMessage message) {
    return write(message);
  }

  @Override
  public ClientMessage decodeClient(ByteBuffer bytes) throws MalformedException {
    return read(ClientMessage.class, bytes);
  }

  @Override
  public ByteBuffer encodeRecord(DurableRecord record) {
    return write(JournalRecords.toStored(record));
  }

  /**
   * The bytes of {@link #encodeRecord} in parts, which refer to large values instead of copying
   * them. The parts are valid until the next call on this codec, and must not be changed.
   */
  public List<ByteBuffer> encodeRecordInParts(DurableRecord record) {
    return writeParts(JournalRecords.toStored(record));
  }

  @Override
  public DurableRecord decodeRecord(ByteBuffer bytes) throws MalformedException {
    JournalRecords.refuseLaterFormat(bytes);
    return JournalRecords.fromStored(read(DurableRecord.class, bytes));
  }

  private ByteBuffer write(Object object) {
    out.begin();
    kryo.writeClassAndObject(out, object);
    return out.written();
  }

  private List<ByteBuffer> writeParts(Object object) {
    out.beginParts();
    kryo.writeClassAndObject(out, object);
    return out.writtenParts();
  }

  private <T> T read(Class<T> family, ByteBuffer bytes) throws MalformedException {
    in.open(bytes);
    try {
      Registration type = type(family);
      T object = family.cast(kryo.readObject(in, (Class<?>) type.getType(), type.getSerializer()));
      if (in.remaining() > 0) {
        throw new KryoException(in.remaining() + " bytes too many");
      }
      return object;
    } catch (RuntimeException e) {
      throw new MalformedException(
          "not a valid " + family.getSimpleName() + ": " + e.getMessage(), e);
    } finally {
      in.release();
    }
  }

  /**
   * Reads the number of the type first, before any field, because Kryo also knows types that are
   * not registered here.
   */
  private Registration type(Class<?> family) {
    Registration announced = kryo.readClass(in);
    if (announced == null || !family.isAssignableFrom(announced.getType())) {
      throw new KryoException(
          "a " + (announced == null ? "null" : announced.getType().getSimpleName()));
    }
    return announced;
  }
}
