package io.synod.api.model;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;

/**
 * The command that makes the next era, alone in its instance: a compare-and-set on the era. The
 * first one in the decided log with {@code expected = e} makes era e + 1; later ones with the same
 * {@code expected} change nothing.
 *
 * @param expected the era that the configuration follows
 */
public record Reconfigure(Era expected, Configuration configuration) {
  /** Refuses missing parts. */
  public Reconfigure {
    Objects.requireNonNull(expected, "expected");
    Objects.requireNonNull(configuration, "configuration");
  }

  /** The era that this command makes. */
  public Era nextEra() {
    return expected.next();
  }

  /**
   * Whether the command makes an era if it is decided while {@code latest} is the last era. A
   * command with an invalid configuration has no effect at any node.
   */
  public boolean hasEffectAfter(Era latest) {
    return expected.equals(latest) && configuration.validationError().isEmpty();
  }

  /** The value to be decided. */
  public Value encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(Value.Kind.RECONFIGURE.ordinal());
      out.writeLong(expected.number());
      configuration.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Value.of(bytes.toByteArray());
  }

  /** Reads a value of kind RECONFIGURE; refuses any other. */
  public static Reconfigure decode(Value value) {
    if (value.kind() != Value.Kind.RECONFIGURE) {
      throw new IllegalArgumentException(value + " is not a Reconfigure");
    }
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(value.bytes()))) {
      in.readByte();
      Reconfigure decoded = new Reconfigure(new Era(in.readLong()), Configuration.readFrom(in));
      if (in.available() > 0) {
        throw new IllegalArgumentException(in.available() + " bytes too many in " + value);
      }
      return decoded;
    } catch (IOException e) {
      throw new IllegalArgumentException("not a Reconfigure: " + e.getMessage(), e);
    }
  }

  /** @deprecated Use {@link #nextEra}. */
  @Deprecated
  public Era makes() {
    return nextEra();
  }
}
