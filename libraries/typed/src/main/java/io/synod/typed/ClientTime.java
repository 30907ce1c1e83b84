package io.synod.typed;

import io.synod.api.effect.Timers;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The time, the chance and the log of typed clients, which a simulation replaces.
 *
 * @param names gives each holder of leases a name that no other one ever has
 * @param warnings gets the failures in the background
 */
public record ClientTime(
    LongSupplier nanos, Timers timers, Supplier<String> names, Consumer<String> warnings) {
  public static final ClientTime REAL =
      new ClientTime(System::nanoTime, Delays::after, ClientTime::randomName, Warnings::log);

  /** Without warnings, because the failures in a simulation are intended. */
  public ClientTime(LongSupplier nanos, Timers timers, Supplier<String> names) {
    this(nanos, timers, names, warning -> {});
  }

  private static String randomName() {
    UUID random = UUID.randomUUID();
    return Long.toUnsignedString(
        random.getMostSignificantBits() ^ random.getLeastSignificantBits(), Character.MAX_RADIX);
  }

  /** A client that lives in this time, except in its blocking methods. */
  public <S> TypedClient<S> client(
      Types<S> types, TypedClient.Submitter submitter, TypedClient.Reader reader) {
    return new TypedClient<>(types, submitter, reader, this);
  }
}
