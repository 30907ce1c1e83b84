package io.synod.typed;

import io.synod.typed.codec.Announcement;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Asks a replica for the layout of the active version. Like an {@link ExtensionQuery} it is an
 * {@link Announcement}, which earlier releases of Synod do not take for a fault.
 */
final class LayoutQuery {
  /** No node has that name. */
  private static final Announcement QUESTION = new Announcement("?layout", 1, List.of());

  private LayoutQuery() {}

  static byte[] question(Types<?> types) {
    return types.encode(QUESTION);
  }

  /** Empty for any other query. */
  static Optional<byte[]> answer(Types<?> types, byte[] query, int active) {
    return !Arrays.equals(query, question(types)) ? Optional.empty()
        : Optional.of(Layout.forClients(types, active).toString().getBytes(StandardCharsets.UTF_8));
  }

  /** Empty if the replica has not understood the question. */
  static Optional<Layout> read(byte[] answer) {
    try {
      return Optional.of(Layout.parse(new String(answer, StandardCharsets.UTF_8)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
