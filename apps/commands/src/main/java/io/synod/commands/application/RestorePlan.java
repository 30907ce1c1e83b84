package io.synod.commands.application;

import io.synod.runtime.host.backup.ClusterRestore;
import io.synod.runtime.host.backup.SavedGroups;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/**
 * The groups that a restore creates.
 *
 * @param missing groups that the hosts need and the backup lacks
 * @param scratch deletes the temporary files of the parts
 */
public record RestorePlan(List<ClusterRestore.Part> parts, List<String> warnings,
    List<String> missing, Closeable scratch) implements Closeable {
  /** Each group as it was saved. */
  public static RestorePlan unchanged(SavedGroups saved) {
    return new RestorePlan(saved.groups().keySet().stream().map(saved::part).toList(),
        saved.warnings(), List.of(), () -> {});
  }

  @Override
  public void close() throws IOException {
    scratch.close();
  }
}
