package io.synod.commands.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.admin.AdminRoute;
import io.synod.api.host.GroupId;
import io.synod.api.message.KnownError;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.Progress;
import io.synod.runtime.host.backup.BackupIndex;
import io.synod.runtime.host.backup.Blocking;
import io.synod.runtime.host.backup.ClusterGroups;
import io.synod.runtime.host.backup.Cut;
import io.synod.runtime.host.backup.Restoration;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** The groups of a cluster, through the admin port of one host. Shows how many bytes have moved. */
public record RemoteGroups(AdminClient client, Progress progress) implements ClusterGroups {
  /** A restore that is still running must end first. */
  private static final Duration SETTLING = Duration.ofHours(1);

  /** Whether a host has refused a request only because it names no group. */
  public static boolean areNeeded(CommandFailedException refusal) {
    return KnownError.of(refusal.getMessage()) == KnownError.NEEDS_GROUP;
  }

  @Override
  public BackupIndex index() throws IOException {
    return BackupIndex.decode(download(AdminRoute.BACKUP_INDEX.path()));
  }

  @Override
  public Cut cut() throws IOException {
    return Cut.decode(download(AdminRoute.BACKUP_CUT.path()));
  }

  private byte[] download(String path) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      client.download(path, bytes);
    } catch (CommandFailedException e) {
      throw new IOException(KnownError.of(e.getMessage()) != KnownError.UNKNOWN_PATH
          ? e.getMessage()
          : "this host runs an earlier release: upgrade it, or name each group with --group", e);
    }
    return bytes.toByteArray();
  }

  @Override
  public void save(String group, Optional<Cut.Place> place, OutputStream to) throws IOException {
    String kept = place.map(at -> "&cut=" + at.cut() + "&host=" + at.host().name()).orElse("");
    ask(() -> client.download(path(AdminRoute.BACKUP, group) + kept, progress.counting(to)));
  }

  @Override
  public Stage settle(String group, int backup) throws IOException {
    JsonNode answer = ask(() -> client.postWhileAlive(
        path(AdminRoute.RESTORE_SETTLE, group) + "&backup=" + backup, SETTLING));
    return Stage.valueOf(answer.path("stage").asText().toUpperCase(Locale.ROOT));
  }

  @Override
  public Optional<String> restore(Restoration group, InputStream content) throws IOException {
    return Optional.ofNullable(ask(() -> client.upload(AdminRoute.RESTORE_PART.path(),
        () -> progress.counting(group.before(content)))).path("warning").textValue());
  }

  /** The answer to {@code /verify}. */
  public JsonNode verify(String group, Duration timeLimit) throws IOException {
    return ask(() -> client.postWhileAlive(path(AdminRoute.VERIFY, group), timeLimit));
  }

  private static String path(AdminRoute route, String group) {
    return route.path() + "?group=" + GroupId.checkedName(group);
  }

  /** The failure concerns one group, and must not end the command. */
  private static <T> T ask(Blocking.Work<T> request) throws IOException {
    try {
      return request.run();
    } catch (CommandFailedException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
