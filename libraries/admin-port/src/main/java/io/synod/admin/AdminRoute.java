package io.synod.admin;

import io.synod.admin.http.AdminAccess;
import io.synod.admin.http.HttpRoutes;
import io.synod.security.Role;
import java.util.Optional;

/**
 * The requests that an admin port answers. {@link AdminApi} serves each of them, and the tables in
 * docs/http.md are generated from them.
 */
public enum AdminRoute {
  DASHBOARD("/", "the dashboard, a page that shows the cluster",
      "the dashboard, a page that shows the hosts and the groups"),
  EVENTS(Scope.PROCESS, Form.GET, "/events",
      "the data of the dashboard, once a second, as server-sent events"),
  STATUS("/status", "the [state of this node](#status)",
      "this `host`, its `problem`, and [how many](#hosts) are well"),
  METRICS("/metrics", "the [metrics](metrics.md), as text for Prometheus",
      "the [metrics](metrics.md#hosts), as text for Prometheus"),
  LIVE("/live", "200 while the node runs, otherwise 503", "200 while the host runs, otherwise 503"),
  READY("/ready", "200 if the node has no `problem`, otherwise 503 with the reason",
      "200 if the host has no `problem`: its replicas have caught up and vote"),
  MAY_STOP("/may-stop",
      "200 if this node, or the member of `?node=n2`, may be stopped now; otherwise 409 with the"
          + " reason in `error`",
      "200 if this host, or that of `?host=h2`, may be stopped now; otherwise 409 with the `groups`"
          + " that forbid it. `?trustUnchecked=1` counts [unchecked](hosts.md#restart-hosts)"
          + " replicas as working"),

  HOSTS(Scope.HOSTS, Form.GET, "/hosts",
      "all `hosts`, the placement service (`master`), and how many groups each of the `zones`"
          + " `stops`"),
  GROUPS(Scope.HOSTS, Form.GET, "/groups",
      "a [page](#hosts) of `groups`, and the number that are `matching`"),
  GRID(Scope.HOSTS, Form.GET, "/grid", "for the dashboard: `cells`, with a letter for each group"),
  GROUP(Scope.HOSTS, Form.GET, "/group",
      "with `?group=a`: that group, and the [status](#status) of its `replica` at this host"),
  CHANGE(Scope.HOSTS, Form.POST_WITH_BODY, "/change",
      "makes a [change](#hosts), and returns when the placement service has stored it; replicas"
          + " move later"),
  PLAN(Scope.HOSTS, Form.POST_WITH_BODY, "/plan",
      "the `moves` that a [change](#hosts) would cause; 200 also if it has `refusals`"),
  RESTORE(Scope.HOSTS, Form.POST, "/restore",
      "with `?group=a`, and optionally `variant` and `copies`: creates a group from the backup in"
          + " the body, which has the type `application/octet-stream`"),

  BACKUP_INDEX(Scope.HOSTS, Form.POST, "/backup/index",
      "for `synod restore` and `synod verify`: the [index](formats.md#backups) of all groups"),
  BACKUP_CUT(Scope.HOSTS, Form.POST, "/backup/cut", "for `synod backup`: takes snapshots that agree"
      + " on each transaction, which `/backup` returns with the parameters `cut` and `host`"),
  RESTORE_SETTLE(Scope.HOSTS, Form.POST, "/restore/settle", "for `synod restore`: deletes what an"
      + " interrupted restore has left of a group, and returns its `stage`"),
  RESTORE_PART(Scope.HOSTS, Form.POST, "/restore/part",
      "for `synod restore`: creates a group with its former shape, at any host"),
  SNAPSHOT(Scope.REPLICA, Form.POST, "/snapshot",
      "takes a snapshot, and returns its `instance`, `bytes` and `millis`; 409 if that fails"),
  VERIFY(Scope.REPLICA, Form.POST, "/verify",
      "compares the replicas; 200 with the `verdict` `equal`, `different` or `incomplete`"),
  ACCEPT_DIFFERENCES(Scope.REPLICA, Form.POST, "/verify/accept",
      "allows changes of members although replicas differ, and answers like `/verify`"),
  REBUILD(Scope.REPLICA, Form.POST, "/rebuild", "with `?node=n3&from=n1`: replaces the state of"
      + " this node by a snapshot of that one, and returns its `instance`; 409 if that fails"),
  BACKUP(Scope.REPLICA, Form.POST, "/backup", "a [backup](formats.md#backups), not compressed;"
      + " with `?force=true` a host saves its own replica"),
  MEMBERS(Scope.NODE, Form.GET, "/members",
      "the members and a pending change, as `members list --json`"),
  CHANGE_MEMBERS(Scope.NODE, Form.POST_WITH_BODY, "/members",
      "makes a [change](#bodies), and returns the new `era`, its `members`, `safeToStop` and"
          + " `warnings` when it is active"),
  CANCEL_CHANGE(Scope.NODE, Form.POST, "/members/cancel",
      "returns the `cancelled` changes; 409 if none is pending or it is too late"),
  PLAN_CHANGE(Scope.NODE, Form.POST_WITH_BODY, "/members/plan",
      "what a [change](#bodies) would do; 200 also if it has `refusals`"),
  GOAL(Scope.NODE, Form.GET, "/members/goal",
      "the [goal](#bodies) for the members, and what the cluster `waitsFor`"),
  SET_GOAL(Scope.NODE, Form.POST_WITH_BODY, "/members/goal",
      "stores a [goal](#bodies), and returns it; 409 if it is not known to be stored"),
  LIMITS(Scope.REPLICA, Form.GET, "/limits", "the [limits](#bodies) that all replicas apply"),
  CHANGE_LIMITS(Scope.REPLICA, Form.POST_WITH_BODY, "/limits",
      "changes the given [limits](#bodies)"),
  UPGRADE(Scope.PROCESS, Form.GET, "/upgrade", "the [level](upgrading.md) of the cluster, its"
      + " `members` with their releases, the `waitingFeatures`, and an `obstacle` to finalizing"),
  FINALIZE_UPGRADE(Scope.PROCESS, Form.POST, "/upgrade/finalize", "raises the level, and answers"
      + " like `/upgrade`; 409 if nothing was changed, 504 if that is unknown"),
  LEADER(Scope.REPLICA, Form.GET, "/leader",
      "the `leader` that this `node` knows, with `ballot` and `era`",
      "with `?group=a`: the host that is its `leader`, as this `host` knows it"),
  TRANSFER_LEADERSHIP(Scope.REPLICA, Form.POST, "/leader",
      "with `?to=n2`: makes that member the `leader`",
      "with `?group=a&to=h2`: makes the replica at that host the `leader`");

  /** The most groups in one answer. */
  public static final int MAX_PAGE = 10_000;

  /** What a request concerns. */
  public enum Scope {
    /** The node or host as a whole. */
    PROCESS,
    /** One replica; at a host, the request names its group. */
    REPLICA,
    /** What only a single node has, because the master of hosts decides it for their groups. */
    NODE,
    /** The hosts of a cluster, and their groups. */
    HOSTS
  }

  /** The method of a request, and whether it has a body. */
  enum Form {
    GET, POST, POST_WITH_BODY;

    String method() {
      return this == GET ? "GET" : "POST";
    }

    HttpRoutes add(HttpRoutes routes, String path, HttpRoutes.Route answer) {
      return switch (this) {
        case GET -> routes.get(path, answer);
        case POST -> routes.post(path, answer);
        case POST_WITH_BODY -> routes.postWithBody(path, answer);
      };
    }
  }

  private final Scope scope;
  private final Form form;
  private final String path;
  private final String meaning;
  private final String meaningAtHost;

  AdminRoute(String path, String atNode, String atHost) {
    this(Scope.PROCESS, Form.GET, path, atNode, atHost);
  }

  AdminRoute(Scope scope, Form form, String path, String meaning) {
    this(scope, form, path, meaning,
        scope == Scope.REPLICA ? "with `?group=a`: as at a node" : meaning);
  }

  AdminRoute(Scope scope, Form form, String path, String meaning, String meaningAtHost) {
    this.scope = scope;
    this.form = form;
    this.path = path;
    this.meaning = meaning;
    this.meaningAtHost = meaningAtHost;
  }

  public Scope scope() {
    return scope;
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

  /** The same at a host. */
  public String meaningAtHost() {
    return meaningAtHost;
  }
}
