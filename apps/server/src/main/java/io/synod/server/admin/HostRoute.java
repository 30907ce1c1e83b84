package io.synod.server.admin;

import io.synod.security.Role;
import io.synod.server.admin.AdminRoute.Form;
import io.synod.server.http.AdminAccess;
import java.util.Optional;

/**
 * The requests that the admin port of a host answers. {@link HostApi} serves each of them, and a
 * table in docs/http.md is generated from them.
 */
public enum HostRoute {
  DASHBOARD(Form.GET, "/", "the dashboard, a page that shows the hosts and the groups"),
  STATUS(Form.GET, "/status", "this `host`, its `problem`, and [how many](#hosts) are well"),
  METRICS(Form.GET, "/metrics", "the [metrics](monitoring.md#hosts), as text for Prometheus"),
  LIVE(Form.GET, "/live", "200 while the host runs, otherwise 503"),
  READY(Form.GET, "/ready", "200 if the host has no `problem`, whatever single groups have"),
  HOSTS(Form.GET, "/hosts", "all `hosts`, and the group of the `master`"),
  GROUPS(Form.GET, "/groups", "a [page](#hosts) of `groups`, and the number that are `matching`"),
  GRID(Form.GET, "/grid", "for the dashboard: `cells`, with a letter for each group"),
  GROUP(Form.GET, "/group",
      "with `?group=a`: that group, and the [status](#status) of its `replica` at this host"),
  CHANGE(Form.POST_WITH_BODY, "/change",
      "makes a [change](#hosts), and returns when the master has stored it; copies move later"),
  PLAN(Form.POST_WITH_BODY, "/plan",
      "the `moves` that a [change](#hosts) would cause; 200 also if it has `refusals`"),
  RESTORE(Form.POST, "/restore", "with `?group=a`, and optionally `variant` and `copies`: creates"
      + " a group from the backup in the body, which has the type `application/octet-stream`"),
  BACKUP(Form.POST, "/backup", HostRoute.AT_REPLICA),
  SNAPSHOT(Form.POST, "/snapshot", HostRoute.AT_REPLICA),
  VERIFY(Form.POST, "/verify", HostRoute.AT_REPLICA),
  LIMITS(Form.GET, "/limits", HostRoute.AT_REPLICA),
  CHANGE_LIMITS(Form.POST_WITH_BODY, "/limits", HostRoute.AT_REPLICA);

  /** The most groups in one answer. */
  public static final int MAX_PAGE = 10_000;

  private static final String AT_REPLICA = "with `?group=a`: as at a node";

  private final Form form;
  private final String path;
  private final String meaning;

  HostRoute(Form form, String path, String meaning) {
    this.form = form;
    this.path = path;
    this.meaning = meaning;
  }

  Form form() {
    return form;
  }

  /** GET or POST. */
  public String method() {
    return form.method();
  }

  /** The path, without a query. */
  public String path() {
    return path;
  }

  /** The role that a client of a protected port needs; empty if everybody may ask. */
  public Optional<Role> role() {
    return AdminAccess.requiredRole(method(), path);
  }

  /** What the request does and returns, in Markdown. */
  public String meaning() {
    return meaning;
  }
}
