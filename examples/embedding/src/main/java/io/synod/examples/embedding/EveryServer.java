package io.synod.examples.embedding;

import io.synod.api.host.GroupPlacement;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.runtime.Synod;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** Keeps a {@link Folder} in a group at every host, and imports it from a directory once. */
public final class EveryServer {
  private EveryServer() {}

  /** Arguments: the file of this host, and the directory with the old data. */
  public static void main(String[] args) throws Exception {
    CompletableFuture<Void> beansReady = new CompletableFuture<>();
    Host host = Synod.host().configuration(Path.of(args[0])).machines(group -> new Folder())
        .machinesStartAfter(group -> beansReady).start();
    beansReady.complete(null); // when the rest of the application has started
    GroupSpec files = GroupSpec.named("files").placement(GroupPlacement.EVERY_HOST);
    host.importState(files, () -> Folder.copyOf(Path.of(args[1]))).toCompletableFuture().join();
  }
}
