package io.synod.runtime.host.backup;

import java.io.IOException;
import java.io.OutputStream;

/** The groups of a running cluster, or of stopped hosts. Thread-safe; all methods block. */
public interface SavableGroups {
  /** The groups that exist now, without checksums. */
  BackupIndex index() throws IOException;

  /** Writes the backup of a group, wherever its replicas are. */
  void save(String group, OutputStream to) throws IOException;
}
