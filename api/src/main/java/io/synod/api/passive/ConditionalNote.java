package io.synod.api.passive;

import io.synod.api.model.NodeId;
import io.synod.api.passive.ConditionalStore.VersionedValue;
import io.synod.api.storage.StorageException;
import java.util.Arrays;
import java.util.Optional;

/** The note of a process as a value of its own. A late write does not replace a newer note. */
final class ConditionalNote implements ProcessNote {
  private final ConditionalStore store;
  private final String name;
  /** The value that was last read or written. */
  private Optional<VersionedValue> known = Optional.empty();

  ConditionalNote(ConditionalStore store, NodeId process) {
    this.store = store;
    this.name = "note-" + process;
  }

  @Override
  public Optional<byte[]> read() throws StorageException {
    known = store.read(name);
    return known.map(VersionedValue::bytes);
  }

  @Override
  public void write(byte[] note) throws StorageException {
    Optional<VersionedValue> before = known;
    if (put(note)) {
      return;
    }
    // A slow request may be sent twice; then its second attempt finds the value changed.
    if (read().filter(found -> Arrays.equals(found, note)).isPresent()) {
      return;
    }
    // A version may change without the value, for example when a ConfigMap gets a label.
    boolean unchanged = before.isPresent() && known.isPresent()
        && Arrays.equals(before.get().bytes(), known.get().bytes());
    if (!unchanged || !put(note)) {
      throw new StorageException("the value " + name + " at " + store.place()
          + " was changed or deleted by somebody else");
    }
  }

  private boolean put(byte[] note) throws StorageException {
    Optional<String> version = known.isEmpty() ? store.create(name, note)
        : store.replace(name, known.get().version(), note);
    version.ifPresent(next -> known = Optional.of(new VersionedValue(next, note.clone())));
    return version.isPresent();
  }
}
