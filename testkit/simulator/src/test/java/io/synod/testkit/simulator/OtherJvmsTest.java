package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.cache.Leases;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What depends on the JVM is found with its cause, and nothing else fails. */
@Tag("simulation")
class OtherJvmsTest {
  private static final Types<Hall> TYPES = Types.of(1, Hall.class).add(2, Sell.class)
      .add(3, AsSet.class).add(4, AsList.class).addAll(200, Leases.TYPES);
  private static final Map<String, String> FILLED_BY_TEST = new TreeMap<>();
  private static final UUID NEW_IN_EACH_JVM = UUID.randomUUID();
  private static String setByTest = "";

  private final Thread resource = Thread.currentThread();
  private final Optional<Function<Long, String>> format = Optional.of(Long::toHexString);

  enum Side { LEFT, RIGHT }

  record Hall(Set<String> seats, List<String> sold, Leases leases) implements Leases.In {}

  record Sell(String guest) implements Command<Hall, Void> {
    @Override
    public Void apply(Hall hall, Context context) {
      hall.sold.add(Set.copyOf(hall.seats).iterator().next());
      return null;
    }
  }

  record AsSet() implements Command<Hall, Set<String>> {
    @Override
    public Set<String> apply(Hall hall, Context context) {
      hall.sold.add(hall.seats.iterator().next());
      return Set.copyOf(hall.seats);
    }
  }

  record AsList() implements Command<Hall, List<String>> {
    @Override
    public List<String> apply(Hall hall, Context context) {
      return List.copyOf(Set.copyOf(hall.seats));
    }
  }

  private static SimulatedCluster<?> small(Supplier<? extends StateMachine> machine) {
    return SimulatedCluster.of(machine).commands(random -> Account.bytes(1))
        .faults(Set.of()).nodes(1).seconds(1).seeds(1, 1);
  }

  private static SimulatedCluster<?> typed(Types<Hall> types, Object command) {
    return small(() -> new TypedStateMachine<>(types,
        new Hall(Set.of("a", "b"), List.of(), new Leases())))
        .commands(random -> types.encode(command));
  }

  private static SimulatedCluster<?> emitting(LongFunction<?> event) {
    return small(() -> new Account() {
      @Override
      public byte[] apply(Context context, ByteBuffer command) {
        context.emit(String.valueOf(event.apply(commands)).getBytes(StandardCharsets.UTF_8));
        return super.apply(context, command);
      }
    });
  }

  private static void found(SimulatedCluster<?> cluster, String... words) {
    assertThatThrownBy(cluster::check).hasMessageStartingWith("SameInEveryJvm does not hold")
        .hasMessageContainingAll(words);
  }

  @Test
  void theOrderOfTheSmallestMapIsFound() {
    found(emitting(n -> Map.of("a", 1, "b", 2)), "Map.of", "{a=1, b=2}", "{b=2, a=1}");
  }

  @Test
  void theHashesOfTheSmallestEnumAreFound() {
    found(emitting(n -> new HashSet<>(List.of(Side.values()))), "the hash of an enum");
  }

  @Test
  void theLocaleIsFoundInARejection() {
    found(emitting(n -> {
      throw new CommandRejectedException("invalid".toUpperCase(Locale.getDefault()));
    }), "the default locale", "rejects it: INVALID");
  }

  @Test
  void theTimeZoneIsFound() {
    found(emitting(n -> Instant.EPOCH.atZone(ZoneId.systemDefault()).getYear()), "time zone");
  }

  @Test
  void theCharsetIsFoundWhereItCanDiffer() {
    SimulatedCluster<?> cluster = emitting(n -> "é".getBytes(Charset.defaultCharset()).length);
    if (Runtime.version().feature() == 17) {
      found(cluster, "the default charset");
    } else {
      cluster.check();
    }
  }

  @Test
  void anEventThatDiffersInOneJvmIsFound() {
    found(emitting(n -> UUID.randomUUID()), "two instances in one JVM differ");
  }

  @Test
  void theCommandIsNamedAfterWhichOnlyTheStateDiffers() {
    found(small(() -> new Account() {
      @Override
      public byte[] apply(Context context, ByteBuffer command) {
        sum += ++commands == 21 ? Set.of(1, 2).iterator().next() : 0;
        return new byte[0];
      }
    }), "first at command number 21 ", "has a state");
  }

  @Test
  void aTypedStateIsComparedInHosts() {
    found(typed(TYPES, new Sell("ann")).hosts(3, 1).nodes(3).seconds(3), "Sell[guest=ann]");
  }

  @Test
  void theOrderOfATypedResultCountsOnlyInAList() {
    typed(TYPES, new AsSet()).checkOtherJvms(true).check();
    found(typed(TYPES, new AsList()), "returns [a, b]", "returns [b, a]");
  }

  @Test
  void aSnapshotMayHaveTheOrderOfItsJvm() {
    small(() -> new Account() {
      @Override
      public SnapshotContent snapshot() {
        byte[] view = bytes(sum, commands, Set.of(1, 2).iterator().next());
        return out -> out.write(view);
      }
    }).checkOtherJvms(true).check();
  }

  @Test
  void fieldsAndStaticVariablesOfTheTestReachTheOtherJvms() {
    setByTest = resource.getName();
    emitting(n -> format.orElseThrow().andThen(setByTest::concat).apply(n))
        .checkOtherJvms(true).check();
  }

  @Test
  void aSetupThatOtherJvmsLackIsNoViolation() {
    FILLED_BY_TEST.put("a", "b");
    emitting(n -> FILLED_BY_TEST).check();
  }

  @Test
  void aDemandedCheckSaysWhyItIsImpossible() {
    assertThatThrownBy(emitting(n -> NEW_IN_EACH_JVM).checkOtherJvms(true)::check)
        .hasMessageContainingAll("was not checked", "new in each JVM", "checkOtherJvms(false)");
  }

  @Test
  void theCheckCanBeTurnedOff() {
    emitting(n -> Set.of(1, 2)).checkOtherJvms(false).check();
  }
}
