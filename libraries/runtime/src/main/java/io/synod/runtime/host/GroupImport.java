package io.synod.runtime.host;

import io.synod.api.host.GroupId;
import io.synod.api.host.GroupSpec;
import io.synod.api.model.NodeId;
import io.synod.api.replication.StateMachine;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.runtime.node.GroupBackup;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Restores a group from a filled state machine, unless a host has done so. Blocks. */
record GroupImport(HostProcess host, GroupSpec spec, Callable<? extends StateMachine> filled) {
  GroupId run() throws IOException {
    GroupRestore restore = new GroupRestore(host, spec.name(), InputStream.nullInputStream());
    if (current().filter(group -> group.restored() && isFirstHostOf(group)).isPresent()) {
      restore.settle(); // deletes what an interrupted import has left
    }
    if (current().isEmpty()) {
      try {
        return restore.run(restore.as(beginningHere()),
            (variant, config) -> GroupBackup.imported(variant, config, filled), () -> false);
      } catch (CompletionException refused) {
        if (!(refused.getCause() instanceof IllegalArgumentException) || current().isEmpty()) {
          throw refused;
        } // otherwise another host was faster
      }
    }
    if (current().filter(group -> !group.restored()).isPresent()) {
      throw new IllegalArgumentException("nothing was imported, because " + spec.name() + " was"
          + " created without data. Delete that group, and create it only with importState");
    }
    return join(host.ask(request -> host.core().administration().await(spec.name(), request)));
  }

  private Optional<GroupEntry> current() {
    join(host.<Void>ask(request -> host.core().administration().catchUp(request)));
    return host.known().entry(spec.name());
  }

  /**
   * Whether the group's first replica is still here. Once it has gone, the others have the data.
   */
  private boolean isFirstHostOf(GroupEntry group) {
    Copy first = group.founders().get(0);
    return first.host().equals(host.config().node()) && group.layout().all().contains(first);
  }

  private GroupSpec beginningHere() {
    NodeId self = host.config().node();
    if (!spec.hosts().isEmpty() && !spec.hosts().contains(self)) {
      throw new IllegalArgumentException("nothing was imported, because " + self + " is to have no"
          + " replica of " + spec.name() + ". Import at one of " + spec.hosts());
    }
    return spec.hosts().isEmpty() ? spec
        : spec.on(Stream.concat(Stream.of(self), spec.hosts().stream()).distinct().toList());
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
