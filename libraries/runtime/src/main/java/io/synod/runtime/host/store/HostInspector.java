package io.synod.runtime.host.store;

import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.storage.file.IdentityFile;
import io.synod.storage.file.JournalInspector;
import io.synod.storage.file.JournalInspector.Damaged;
import io.synod.storage.file.JournalInspector.Report;
import io.synod.storage.file.JournalInspector.Visitor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads the directory of a stopped host for {@code log verify}, and changes nothing. Blocks. */
public final class HostInspector {
  private HostInspector() {}

  public static boolean isHost(Path root) {
    return IdentityFile.hasFormat(new HostDirectory(root).identity(), IdentityFile.HOST);
  }

  /** Checks both journals, and the files of each replica. The visitor gets only the damage. */
  public static Report inspect(
      Path root, List<JournalInspector.OtherJournal> others, Visitor visitor) throws IOException {
    HostDirectory directory = new HostDirectory(root);
    StoreIdentity host = IdentityFile.read(IdentityFile.HOST, directory.identity());
    List<Damaged> damage = new ArrayList<>();
    Visitor collector = new Visitor() {
      @Override
      public void damaged(Damaged place) throws StorageException {
        damage.add(place);
        visitor.damaged(place);
      }
    };
    List<Report> parts = new ArrayList<>();
    for (Path journal : List.of(directory.main(), directory.cold())) {
      try {
        parts.add(JournalInspector.inspect(journal, others, collector));
      } catch (StorageException e) {
        collector.damaged(new Damaged(journal, 0, e.getMessage()));
      }
    }
    for (Path replica : Disk.list(directory.groups())) {
      try {
        JournalInspector.inspectSnapshots(replica, collector).ifPresent(parts::add);
      } catch (StorageException e) {
        collector.damaged(new Damaged(replica, 0, e.getMessage()));
      }
    }
    return new Report(host, parts.stream().mapToLong(Report::records).sum(),
        parts.stream().mapToInt(Report::snapshots).sum(), damage.size(),
        damage.stream().findFirst(), parts.stream().anyMatch(Report::tornTail));
  }
}
