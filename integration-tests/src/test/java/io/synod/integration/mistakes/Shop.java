package io.synod.integration.mistakes;

import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Query;
import io.synod.typed.Table;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.rocksdb.RocksStateMachine;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** An application that makes each {@link Mistake} on request. */
record Shop(Set<Integer> seats, List<String> notes, Table<String, String> rows) {
  static final Types<Shop> TYPES =
      Types.of(1, Shop.class).add(2, Mistake.class).add(3, Make.class).add(4, Look.class);
  /** Three JVMs begin such a set at the same element less than once in 10^7 runs. */
  private static final int SEATS = 8_000;
  private static final AtomicLong REQUESTS = new AtomicLong();

  record Make(Mistake mistake) implements Command<Shop, String> {
    @Override
    public String apply(Shop shop, Context context) {
      String note = switch (mistake) {
        case ORDER_OF_A_COPIED_SET -> firstOf(copiedSet());
        case ORDER_OF_THE_INITIAL_STATE -> firstOf(shop.seats);
        case CLOCK -> Instant.now() + " " + System.nanoTime();
        case LOCALE -> "title".toUpperCase(Locale.getDefault());
        case STATIC_COUNTER -> "request " + REQUESTS.incrementAndGet();
        default -> "";
      };
      shop.notes.add(note);
      if (mistake == Mistake.CHANGE_BEFORE_A_REJECTION) {
        throw new CommandRejectedException("too late");
      } else if (mistake == Mistake.RANDOM_ID_ONLY_IN_A_TABLE) {
        shop.rows.put("id", UUID.randomUUID().toString());
      }
      return note;
    }
  }

  record Look(Mistake mistake) implements Query<Shop, Integer> {
    @Override
    public Integer answer(Shop shop, Context context) {
      switch (mistake) {
        case STATIC_COUNTER -> REQUESTS.incrementAndGet();
        case CHANGE_IN_A_QUERY -> shop.notes.add("seen");
        case CHANGE_OF_A_TABLE_IN_A_QUERY -> shop.rows.put("seen", "yes");
        default -> { }
      }
      return shop.notes.size();
    }
  }

  private record Raw(Mistake mistake) implements StateMachine {
    @Override
    public byte[] apply(StateMachine.Context context, ByteBuffer command) {
      return switch (mistake) {
        case RANDOM_NUMBER -> bytes(new Random().nextLong());
        case HASH_OF_AN_ENUM -> bytes(mistake.hashCode());
        case CHARSET -> "café".getBytes(Charset.defaultCharset());
        case TIME_ZONE_IN_AN_EVENT -> {
          context.emit(bytes(
              Instant.ofEpochMilli(context.timeMillis()).atZone(ZoneId.systemDefault()).getHour()));
          yield bytes("");
        }
        default -> throw new CommandRejectedException(String.format("%.2f is missing", 1.5));
      };
    }

    private static byte[] bytes(Object value) {
      return value.toString().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return bytes("");
    }

    @Override
    public SnapshotContent snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream snapshot) {}
  }

  static StateMachine machine(Mistake mistake) {
    Shop initial = new Shop(mistake == Mistake.ORDER_OF_THE_INITIAL_STATE ? copiedSet() : Set.of(),
        List.of(), Table.empty());
    return switch (mistake.machine()) {
      case RAW -> new Raw(mistake);
      case TYPED -> new TypedStateMachine<>(TYPES, initial);
      case ON_DISK -> new RocksStateMachine<>(TYPES, initial);
    };
  }

  /** Even numbers fill its table evenly, so that each is as likely to come first. */
  private static Set<Integer> copiedSet() {
    return Set.copyOf(IntStream.range(0, SEATS).mapToObj(seat -> 2 * seat).toList());
  }

  private static String firstOf(Set<Integer> seats) {
    return seats.stream().limit(2).toList().toString();
  }
}
