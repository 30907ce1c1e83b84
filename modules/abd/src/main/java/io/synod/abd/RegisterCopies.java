package io.synod.abd;

import io.synod.api.abd.Tag;
import io.synod.api.effect.Effects;
import io.synod.api.message.AbdMessage.Read;
import io.synod.api.message.AbdMessage.ReadAck;
import io.synod.api.message.AbdMessage.Request;
import io.synod.api.message.AbdMessage.Write;
import io.synod.api.message.AbdMessage.WriteAck;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import java.util.Map;
import java.util.TreeMap;

/**
 * This node's copies of the registers, each with the highest tag that it has seen.
 *
 * <p>This class ensures durability. A copy is persisted when it is accepted. Every message that
 * shows it is sent with {@link Effects#sendAfterSync}, which waits until the copy is forced. So no
 * answer contains a tag that a crash could remove, and if a write quorum acknowledged a tag, it
 * still has it after restarts. The highest complete tag is not persisted: if it is lost, a read
 * writes its value back once more.
 */
final class RegisterCopies {
  private static final byte[] NOTHING = {};
  private static final Copy NEVER_WRITTEN = new Copy(Tag.NONE, NOTHING, Tag.NONE);
  /** The approximate size of a record besides its name and value. */
  private static final int OVERHEAD = 32;

  private final Effects effects;
  private final long checkpointBytes;
  private final Map<String, Copy> copies = new TreeMap<>();
  private long live;
  private long journaled;
  private boolean rewriting;

  /** A value, its tag, and the highest tag known to be complete. */
  private record Copy(Tag tag, byte[] value, Tag complete) {}

  RegisterCopies(Effects effects, long checkpointBytes) {
    this.effects = effects;
    this.checkpointBytes = checkpointBytes;
  }

  /** Replays one record. */
  void recover(DurableRecord record) {
    if (record instanceof DurableRecord.RegisterCopy copy) {
      journaled += weight(copy.name(), copy.value());
      take(copy.name(), copy.tag(), copy.value());
    } else if (record instanceof DurableRecord.AbdRewriteStart) {
      journaled = 0;
    }
  }

  /** The tag of this node's copy. */
  Tag tag(String name) {
    return copy(name).tag;
  }

  /** The value of this node's copy. */
  byte[] value(String name) {
    return copy(name).value;
  }

  /** Whether a write quorum is known to have that tag of the register, or a higher one. */
  boolean isComplete(String name, Tag tag) {
    return !copy(name).complete.before(tag);
  }

  /** A write quorum has that tag on disk. Ignored for a register without a copy here. */
  void complete(String name, Tag tag) {
    copies.computeIfPresent(name, (key, copy) ->
        new Copy(copy.tag, copy.value, Tag.max(copy.complete, tag)));
  }

  /** Stores a value unless the copy has a higher tag. */
  void keep(String name, Tag tag, byte[] value) {
    if (take(name, tag, value)) {
      persist(name, tag, value);
    }
  }

  /** Handles a request and answers it. */
  void onRequest(NodeId from, Request request) {
    if (request instanceof Write write) {
      keep(write.name(), write.tag(), write.value());
      effects.sendAfterSync(from, new WriteAck(write.request()));
    } else if (request instanceof Read read) {
      Copy copy = copy(read.name());
      effects.sendAfterSync(from, new ReadAck(read.request(), copy.tag, copy.value, copy.complete));
    }
  }

  /**
   * Writes all copies to the journal again when most of the journal is outdated, or the disk has
   * no space for more of it.
   */
  @SuppressWarnings("deprecation") // JournalSpace is deprecated only for users
  void rewriteIfGrown(long epoch, JournalSpace space, AbdStoredSettings settings) {
    boolean grown = journaled >= Math.max(checkpointBytes, 2 * live);
    if (rewriting || !grown && !space.isShort(journaled - live, live)) {
      return;
    }
    rewriting = true;
    journaled = 0;
    effects.persist(new DurableRecord.AbdRewriteStart(epoch));
    settings.rewrite();
    copies.forEach((name, copy) -> persist(name, copy.tag, copy.value));
    effects.afterSync(() -> {
      rewriting = false;
      effects.dropBeforeCheckpoint();
    });
  }

  private Copy copy(String name) {
    return copies.getOrDefault(name, NEVER_WRITTEN);
  }

  private boolean take(String name, Tag tag, byte[] value) {
    Copy old = copy(name);
    if (!old.tag.before(tag)) {
      return false;
    }
    live += weight(name, value) - (old.tag.equals(Tag.NONE) ? 0 : weight(name, old.value));
    copies.put(name, new Copy(tag, value, old.complete));
    return true;
  }

  private void persist(String name, Tag tag, byte[] value) {
    journaled += weight(name, value);
    effects.persist(new DurableRecord.RegisterCopy(name, tag, value));
  }

  private static long weight(String name, byte[] value) {
    return OVERHEAD + name.length() + (long) value.length;
  }
}
