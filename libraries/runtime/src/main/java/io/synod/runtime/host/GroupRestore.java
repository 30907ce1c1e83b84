package io.synod.runtime.host;

import io.synod.api.host.GroupId;
import io.synod.api.host.GroupPlacement;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.host.HostInfo;
import io.synod.api.host.Overview;
import io.synod.api.model.NodeId;
import io.synod.api.storage.StorageException;
import io.synod.host.Administration;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.ResolvedVariant;
import io.synod.host.directory.Shape;
import io.synod.node.variant.VariantText;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.config.Variant;
import io.synod.runtime.host.backup.Blocking;
import io.synod.runtime.host.backup.Restoration;
import io.synod.runtime.node.GroupBackup;
import io.synod.runtime.node.backup.BackupReader;
import io.synod.runtime.node.backup.StoredHeader;
import io.synod.serving.host.KnownGroups;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Creates a group whose first replica reads a backup, and deletes it again if that fails. The
 * backup is read once, as it arrives, so it needs no space of its own.
 */
final class GroupRestore {
  private static final int MAX_REPETITIONS = 3;

  private final HostProcess host;
  private final String name;
  private final InputStream stream;

  /** What the group begins with. */
  interface Content {
    GroupBackup open(String variant, NodeConfig config) throws StorageException;
  }

  GroupRestore(HostProcess host, String name, InputStream stream) {
    this.host = host;
    this.name = name;
    this.stream = stream;
  }

  /** Restores on a thread of its own, because the stream of the caller may be slow. */
  CompletionStage<GroupId> start(Function<StoredHeader, Administration.NewGroup> spec) {
    return start(spec, () -> false);
  }

  /** {@code again} may block, and says whether a refused creation is worth repeating. */
  CompletionStage<GroupId> start(
      Function<StoredHeader, Administration.NewGroup> spec, BooleanSupplier again) {
    return CompletableFuture.supplyAsync(() -> run(spec, again), host.groups().threads());
  }

  Administration.NewGroup as(GroupSpec spec) {
    if (!spec.passives().isEmpty()) {
      throw refusal("a restored group cannot have passive acceptors", null);
    }
    return as(spec, host.parts().shapes().ofNew(spec));
  }

  private Administration.NewGroup as(GroupSpec spec, Administration.Shapes shapes) {
    return new Administration.NewGroup(
        spec, shapes, host.parts().random().nextLong(), true);
  }

  /** See {@link ServerHost#restore(String, Optional, int, InputStream)}. */
  Administration.NewGroup asBefore(StoredHeader header, Optional<String> wanted, int copies) {
    Optional<Shape> before = host.known().last(name).map(GroupEntry::shape)
        .filter(host.parts().shapes()::canBeRestored);
    String variant = wanted.or(() -> before.map(Shape::variant))
        .orElseGet(() -> named(header.variant()));
    int hosts = (int) host.known().hosts().stream()
        .filter(other -> other.live() && !other.draining()).count();
    GroupSpec spec = GroupSpec.named(name).variant(variant).copies(copies > 0 ? copies
        : before.filter(shape -> shape.variant().equals(variant))
            .map(shape -> shape.roles().size()).filter(former -> former <= hosts).orElse(0));
    if (wanted.isPresent() || before.flatMap(Shape::resolved).isEmpty()) {
      return as(spec);
    }
    Shape same = host.parts().shapes().changed(before.get(),
        HostChange.Configure.of(name).copies(spec.copies() > 0 ? spec.copies() : hosts));
    return as(spec, (any, resolved) -> same);
  }

  /** For a part of the backup of all groups. Its token shows which backup that is. */
  Administration.NewGroup as(Restoration wanted) {
    GroupShapes shapes = host.parts().shapes();
    GroupSpec spec = GroupSpec.named(name).copies(wanted.copies());
    Optional<Shape> before = wanted.shape().filter(any -> wanted.variant().isEmpty());
    Optional<Shape> same = before.filter(this::canReturn);
    int copies = wanted.copies() > 0 ? wanted.copies() : before
        .filter(shape -> shape.passives().isEmpty()).map(shape -> shape.roles().size()).orElse(0);
    Shape full = same.filter(GroupRestore::standsAlone)
        .map(shape -> shapes.changed(shape, HostChange.Configure.of(name).copies(copies)))
        .orElseGet(() -> shapes.ofNew(spec.copies(copies).variant(
            wanted.variant().orElseGet(() -> named(same.map(Shape::label).orElse("")))))
            .of(GroupSpec.MAX_COPIES, true));
    long token = (long) wanted.backup() << Integer.SIZE
        | Integer.toUnsignedLong(host.parts().random().nextInt());
    return new Administration.NewGroup(placed(spec, wanted, full),
        wanted.copies() > 0 ? (any, resolved) -> full : growingTo(full), token, true);
  }

  /** Places the group like the saved one, as far as the request and the present hosts allow. */
  private GroupSpec placed(GroupSpec spec, Restoration wanted, Shape shape) {
    GroupPlacement kind = wanted.wish().placement();
    List<NodeId> hosts = hostsFor(wanted, host.known());
    if (kind == GroupPlacement.EVERY_HOST) {
      return wanted.copies() == 0 && shape.isUniform() ? spec.placement(kind) : spec;
    }
    return hosts.size() == shape.roles().size() && hosts.get(0).equals(host.config().node())
        ? spec.on(hosts).placement(kind) : spec.placement(kind);
  }

  /** The chosen hosts of the saved group; none unless all of them can take a replica. */
  static List<NodeId> hostsFor(Restoration wanted, KnownGroups known) {
    List<NodeId> able = known.hosts().stream().filter(other -> other.live() && !other.draining())
        .map(HostInfo::name).toList();
    return able.containsAll(wanted.wish().hosts()) ? wanted.wish().hosts() : List.of();
  }

  /** On fewer hosts the group begins with fewer replicas, if its quorums allow that. */
  private Administration.Shapes growingTo(Shape full) {
    List<Supplier<Shape>> sizes = IntStream.range(1, full.roles().size())
        .mapToObj(copies -> GroupShapes.outcome(() ->
            host.parts().shapes().changed(full, HostChange.Configure.of(name).copies(copies))))
        .toList();
    return (hosts, resolved) -> hosts > sizes.size() ? full : sizes.get(hosts - 1).get();
  }

  static boolean isMadeOf(GroupEntry group, int backup) {
    return group.restored() && group.token() >> Integer.SIZE == backup;
  }

  /**
   * Whether the keys of {@code shape} need no file and no variable, which a backup must not choose.
   */
  private static boolean standsAlone(Shape shape) {
    return shape.resolved().map(ResolvedVariant::keys)
        .filter(keys -> keys.values().stream().noneMatch(value -> value.contains("${"))
            && !VariantText.mayHavePath(keys.getOrDefault(RuntimeSettings.VARIANT.key(), "")))
        .isPresent();
  }

  private boolean canReturn(Shape shape) {
    return shape.passives().isEmpty() && !shape.hasSites() && (standsAlone(shape)
        ? host.parts().shapes().canBeRestored(shape)
        : VariantText.mayHavePath(shape.variant())
            || host.parts().shapes().canBeRestored(shape.unresolved()));
  }

  /** Why the group has not got the shape that it had. */
  Optional<String> warning(Restoration wanted) {
    return wanted.shape().filter(shape -> wanted.variant().isEmpty() && !canReturn(shape))
        .map(shape -> name + " runs " + Variant.DEFAULT + " instead of " + shape.label()
            + (shape.passives().isEmpty() ? ", which cannot start from a backup without a disk"
                : ", because a restored group has no passive acceptors. Give it empty ones with"
                    + " 'synod groups change'"))
        .or(() -> host.known().entry(name).filter(GroupEntry::isGrowing).map(group -> name + " has "
            + group.layout().copies().size() + " of " + group.shape().roles().size() + " replicas,"
            + " and gets the others when there are hosts for them"))
        .or(() -> host.known().entry(name).map(group -> group.layout().hosts())
            .filter(now -> !wanted.wish().hosts().isEmpty() && !now.equals(wanted.wish().hosts()))
            .map(now -> name + " was at " + wanted.wish().hosts() + ", and is now at " + now
                + ". If that matters, move its replicas with 'synod groups move'"));
  }

  /**
   * At the host of the first replica: waits until that has read its backup, and deletes the group
   * if it never will.
   */
  void settle() throws IOException {
    Optional<GroupId> group = host.known().entry(name).map(GroupEntry::id);
    try {
      if (Blocking.await(host.replica(name)).isEmpty() && host.known().entry(name)
          .filter(now -> now.layout().all().containsAll(now.founders())).isPresent()) {
        throw new IOException("its first replica is lost");
      }
    } catch (IOException e) {
      GroupId empty = group.filter(host.parts().unrestored()::contains).orElseThrow(() -> e);
      Overview all = Blocking.await(host.ask(request -> host.core().overview(request::done)));
      // With an old copy of its directory, this host lacks data that the other replicas have.
      if (all.groups().stream()
          .anyMatch(one -> one.info().id().equals(empty) && one.leader().isPresent())) {
        throw e;
      }
      Blocking.await(delete(empty));
    }
  }

  private CompletionStage<Void> delete(GroupId group) {
    return host.ask(request -> host.core().administration().delete(group, request));
  }

  /** A backup must not make a host read a file of its author's choice. */
  private String named(String variant) {
    if (VariantText.mayHavePath(variant)) {
      throw refusal("the variant of the backup is a file: name one with --variant", null);
    }
    return variant.isEmpty() ? Variant.DEFAULT : variant;
  }

  private GroupId run(
      Function<StoredHeader, Administration.NewGroup> chosen, BooleanSupplier again) {
    BackupReader reader;
    try {
      reader = BackupReader.open(stream);
    } catch (StorageException e) {
      throw refusal(e.getMessage(), e);
    }
    return run(chosen.apply(reader.header()),
        (variant, config) -> GroupBackup.of(variant, config, reader), again);
  }

  /** Blocks until the first replica has that content. */
  GroupId run(Administration.NewGroup group, Content content, BooleanSupplier again) {
    ReplicaParts parts = host.parts();
    GroupBackup backup = open(group.shapes().of(GroupSpec.MAX_COPIES, true), content);
    parts.backups().put(group.token(), backup);
    CompletableFuture<GroupId> created = create(group, again, MAX_REPETITIONS);
    // The creation does not wait as long as a large backup may need.
    CompletableFuture<GroupId> ended = created.exceptionally(failure -> null);
    CompletableFuture.anyOf(ended, backup.written()).join();
    if (parts.backups().remove(group.token()) != null) {
      return created.join(); // it has failed, because no replica starts without the backup
    }
    GroupBackup.Written written = backup.written().join();
    if (written.failure().isPresent()) {
      throw deleted(written.group(), written.failure().get());
    }
    ended.join();
    return host.replica(name).thenApply(started -> written.group()).toCompletableFuture()
        .join();
  }

  /** Repeats a refused creation: it has changed nothing, and a host may just have been silent. */
  private CompletableFuture<GroupId> create(
      Administration.NewGroup group, BooleanSupplier again, int repetitions) {
    return host.<GroupId>ask(request -> host.core().administration().create(group, request))
        .toCompletableFuture().exceptionallyComposeAsync(failure -> {
          Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
          boolean refused = cause instanceof IllegalArgumentException;
          return refused && repetitions > 0 && again.getAsBoolean()
              ? create(group, again, repetitions - 1) : CompletableFuture.failedFuture(cause);
        }, host.groups().threads());
  }

  private GroupBackup open(Shape shape, Content content) {
    try {
      return content.open(shape.label(), host.parts().configs().template(shape.first(1)).config());
    } catch (InvalidConfigurationException e) {
      throw refusal("it would begin with one replica: " + e.getMessage(), e);
    } catch (StorageException e) {
      throw refusal(e.getMessage(), e);
    }
  }

  /** Deletes a group whose restore has failed. It has never served, so nothing is lost. */
  private RuntimeException deleted(GroupId group, Throwable cause) {
    String why = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    try {
      delete(group).toCompletableFuture().join();
      return refusal(why, cause);
    } catch (CompletionException e) {
      return new IllegalStateException(name + " cannot be restored: " + why + ". Delete the"
          + " group with force if it still exists, because " + e.getCause().getMessage(), cause);
    }
  }

  private IllegalArgumentException refusal(String why, Throwable cause) {
    return new IllegalArgumentException(name + " cannot be restored: " + why, cause);
  }
}
