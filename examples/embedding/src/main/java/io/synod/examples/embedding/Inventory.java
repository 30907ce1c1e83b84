package io.synod.examples.embedding;

import io.synod.api.replication.CommandRejectedException;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Query;
import io.synod.typed.Types;
import java.util.Map;

/** The items of a shop, as in docs/tutorial.md. */
public record Inventory(Map<String, Long> items) {
  // The log identifies each record by its number, so never change one.
  public static final Types<Inventory> TYPES =
      Types.of(1, Inventory.class).add(2, Restock.class).add(3, Sell.class).add(4, Stock.class);

  /** Adds items, and returns the new stock. */
  public record Restock(String item, long count) implements Command<Inventory, Long> {
    @Override public Long apply(Inventory inventory, Context context) {
      return inventory.items.merge(item, count, Long::sum);
    }
  }

  /** Takes one item, and returns how many are left. */
  public record Sell(String item) implements Command<Inventory, Long> {
    @Override public Long apply(Inventory inventory, Context context) {
      if (inventory.items.getOrDefault(item, 0L) < 1) {
        throw new CommandRejectedException(item + " is sold out");
      }
      return inventory.items.merge(item, -1L, Long::sum);
    }
  }

  /** Returns how many items there are. */
  public record Stock(String item) implements Query<Inventory, Long> {
    @Override public Long answer(Inventory inventory, Context context) {
      return inventory.items.getOrDefault(item, 0L);
    }
  }
}
