package io.synod.server.resp;

import io.netty.buffer.Unpooled;
import io.synod.runtime.node.BackupHeader;
import io.synod.server.kv.KeyRange;
import io.synod.server.shards.Shards;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The slots of one shard. It checks that a backup has these, and no others. */
public record ShardSlots(Shards shards, int shard) implements KeyRange {
  /** Keys that would lie so close together with a lower probability do not do so by chance. */
  private static final double CHANCE = 1e-12;

  /** Empty if the group does not have the name of a shard. */
  public static Optional<KeyRange> of(String group, Shards shards) {
    return Shards.numberOf(group).map(shard -> new ShardSlots(shards, shard));
  }

  /** Backups store this text. */
  @Override
  public String name() {
    return Shards.name(shard) + " of " + shards.count() + " (slots " + first() + "-" + last() + ")";
  }

  private int first() {
    return shards.firstSlot(shard);
  }

  private int last() {
    return shards.lastSlot(shard);
  }

  @Override
  public Optional<String> refusal(BackupHeader backup, Consumer<Consumer<byte[]>> keys) {
    if (shard >= shards.count()) {
      return Optional.of("this cluster has only " + shards.count() + " shards, so no client would"
          + " find the keys. Restore it in a cluster with its own number of shards");
    }
    return contradiction(backup, () -> {
      BitSet used = new BitSet(Shards.SLOTS);
      keys.accept(key -> used.set(slotOf(key)));
      return used;
    }).map(found -> "it is " + name() + ", but the backup " + found + ". Restore each backup to the"
        + " shard that it was made of, in a cluster with the same synod.kv.shards. For another"
        + " number, give the backups of all shards, or that of a single node, to 'synod restore'");
  }

  public static int slotOf(byte[] key) {
    return KeySlots.of(Unpooled.wrappedBuffer(key), 0, key.length);
  }

  /** The shards of the cluster, if that text is the {@link #name} of one of them. */
  public static Optional<Shards> shardsIn(String name) {
    return Pattern.compile(" of ([1-9][0-9]{0,3}) ").matcher(name).results().findFirst()
        .map(found -> new Shards(Integer.parseInt(found.group(1))));
  }

  /** What shows that a backup with keys in these slots is not of this shard. */
  public Optional<String> contradiction(BackupHeader backup, Supplier<BitSet> slots) {
    if (!backup.part().isEmpty() && !backup.part().equals(name())) {
      return Optional.of("is of " + backup.part());
    }
    // The cluster of a group is its name and its generation.
    Optional<Integer> source = Optional.of(backup.cluster().split("\\.", -1))
        .filter(parts -> parts.length == 2).flatMap(parts -> Shards.numberOf(parts[0]));
    if (source.isPresent() && source.get() != shard) {
      return Optional.of("is of " + Shards.name(source.get()));
    } else if (!backup.part().isEmpty()) {
      return Optional.empty();
    }
    BitSet used = slots.get();
    if (!hasAll(used)) {
      return Optional.of("has keys from slot " + used.nextSetBit(0) + " to " + (used.length() - 1));
    }
    return source.flatMap(same -> narrower(used)).map(other -> "has only keys of " + other.name());
  }

  private boolean hasAll(BitSet used) {
    return used.isEmpty() || used.nextSetBit(0) >= first() && used.length() - 1 <= last();
  }

  /** The shard of this name in a cluster of another size, if that explains the unused slots. */
  private Optional<ShardSlots> narrower(BitSet used) {
    return IntStream.rangeClosed(shard + 1, Shards.MAX)
        .mapToObj(count -> new ShardSlots(new Shards(count), shard))
        .filter(other -> other.hasAll(used)).min(Comparator.comparingDouble(this::shareIn))
        .filter(other -> Math.pow(shareIn(other), used.cardinality()) < CHANCE);
  }

  private double shareIn(ShardSlots other) {
    return (Math.min(last(), other.last()) - Math.max(first(), other.first()) + 1.0)
        / (last() - first() + 1);
  }
}
