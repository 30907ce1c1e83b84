package io.synod.integration.disk.heap;

import io.synod.api.replication.CommandRejectedException;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Query;
import io.synod.typed.Types;
import java.util.Map;

/** The inventory of examples/disk before its move to disk: with maps in place of tables. */
public record Inventory(Map<String, Long> free, Map<String, Long> reserved) {
  public static final Types<Inventory> TYPES = Types.of(1, Inventory.class)
      .add(2, Restock.class).add(3, Reserve.class).add(4, Release.class).add(5, Stock.class);

  /** Adds items, and returns how many are free. */
  public record Restock(String item, int count) implements Command<Inventory, Long> {
    @Override public Long apply(Inventory inventory, Context context) {
      if (count < 0) {
        throw new CommandRejectedException("a negative count");
      }
      return inventory.free.merge(item, (long) count, Long::sum);
    }
  }
  /** Reserves free items, and returns how many are reserved. */
  public record Reserve(String item, int count) implements Command<Inventory, Long> {
    @Override public Long apply(Inventory inventory, Context context) {
      return move(item, count, inventory.free, inventory.reserved);
    }
  }
  /** Releases reserved items, and returns how many are free. */
  public record Release(String item, int count) implements Command<Inventory, Long> {
    @Override public Long apply(Inventory inventory, Context context) {
      return move(item, count, inventory.reserved, inventory.free);
    }
  }
  /** Returns how many items are free. */
  public record Stock(String item) implements Query<Inventory, Long> {
    @Override public Long answer(Inventory inventory, Context context) {
      return inventory.free.getOrDefault(item, 0L);
    }
  }

  private static long move(String item, int count, Map<String, Long> from, Map<String, Long> to) {
    long left = from.getOrDefault(item, 0L) - count;
    if (count < 0 || left < 0) {
      throw new CommandRejectedException("cannot take " + count + " " + item + ": " + from);
    }
    from.put(item, left);
    return to.merge(item, (long) count, Long::sum);
  }
}
