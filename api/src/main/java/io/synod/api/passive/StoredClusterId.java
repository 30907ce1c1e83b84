package io.synod.api.passive;

import io.synod.api.model.ClusterId;
import io.synod.api.model.Release;
import io.synod.api.storage.StorageException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The bytes in which a passive acceptor keeps the result of {@link PassiveAcceptorStore#claim}. */
public final class StoredClusterId {
  /** The name of the file or value. */
  public static final String NAME = "cluster-id";

  private static final String HEAD = "synod-cluster-id 1 ";

  private StoredClusterId() {}

  /** One line of text, so that an operator can compare it with the status of a node. */
  public static byte[] encode(ClusterId id) {
    return (HEAD + id + "\n").getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * Reads what {@link #encode} wrote; {@link ClusterId#NONE} if nothing is stored.
   *
   * @throws StorageException for any other bytes
   */
  public static ClusterId decode(Optional<byte[]> stored) throws StorageException {
    if (stored.isEmpty()) {
      return ClusterId.NONE;
    }
    String line = new String(stored.get(), StandardCharsets.US_ASCII);
    if (!line.matches(HEAD + "[0-9a-f]{16}\n")) {
      throw new StorageException("its " + NAME + " is damaged, or of a later release than "
          + Release.current() + ": give another place the vote with 'members replace'");
    }
    return ClusterId.parse(line.substring(HEAD.length()).strip());
  }
}
