package io.synod.admin.http;

import io.synod.api.plugin.Setting;
import java.time.Duration;
import java.util.List;

/** The configuration keys of the admin port. */
public final class AdminSettings {
  /** Where the port is. An application has none unless it asks for one. */
  public static final Setting<String> LISTEN = Setting.text("synod.admin.listen", "",
      "host:port for status, probes, snapshots and members over HTTP; empty: no admin port");

  /** The token for the admin port. */
  public static final Setting<String> TOKEN = Setting.text("synod.admin.token", "",
      "secret that clients without a certificate send to the admin port, as Authorization: Bearer;"
          + " if set, it also protects a port on a loopback address");
  /** Further names under which the admin port can be reached. */
  public static final Setting<String> HOSTS = Setting.text("synod.admin.hosts", "",
      "host names, separated by commas, under which clients reach the admin port; IP addresses,"
          + " localhost and the host of synod.admin.listen are always accepted");
  /** Connections of admin clients. */
  public static final Setting<Integer> MAX_CONNECTIONS = Setting.integer(
      "synod.admin.max-connections", 64, 1, 10_000, "HTTP connections to the admin port at once");
  /** The time-out of an admin client that sends or reads too slowly. */
  public static final Setting<Duration> STALL_TIMEOUT = Setting.duration(
      "synod.admin.stall-timeout", Duration.ofSeconds(30), Duration.ofMillis(100),
      Duration.ofHours(1),
      "time for sending a whole HTTP request, and again for fetching its answer, before a client"
          + " is disconnected");

  /** All but {@link #LISTEN}, for which a program may have its own default. */
  public static final List<Setting<?>> OF_PORT =
      List.of(TOKEN, HOSTS, MAX_CONNECTIONS, STALL_TIMEOUT);

  private AdminSettings() {}
}
