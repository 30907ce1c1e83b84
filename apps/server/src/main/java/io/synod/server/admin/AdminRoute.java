package io.synod.server.admin;

import io.synod.security.Role;
import io.synod.server.http.AdminAccess;
import io.synod.server.http.HttpRoutes;
import java.util.Optional;

/**
 * The requests that the admin port answers. {@link AdminApi} serves each of them, and the table in
 * docs/http.md is generated from them.
 */
public enum AdminRoute {
  DASHBOARD(Form.GET, "/", "the dashboard, a page that shows the cluster"),
  EVENTS(Form.GET, "/events", "the data of the dashboard, once a second, as server-sent events"),
  STATUS(Form.GET, "/status", "the [state of this node](#status)"),
  METRICS(Form.GET, "/metrics", "the [metrics](monitoring.md), as text for Prometheus"),
  LIVE(Form.GET, "/live", "200 while the node runs, otherwise 503"),
  READY(Form.GET, "/ready", "200 if the node has no `problem`, otherwise 503 with the reason"),
  SNAPSHOT(Form.POST, "/snapshot",
      "takes a snapshot, and returns its `instance`, `bytes` and `millis`; 409 if that fails"),
  VERIFY(Form.POST, "/verify",
      "compares the replicas; 200 with the `verdict` `equal`, `different` or `incomplete`"),
  BACKUP(Form.POST, "/backup", "a [backup](formats.md#backups), not compressed"),
  MEMBERS(Form.GET, "/members", "the members and a pending change, as `members list --json`"),
  CHANGE_MEMBERS(Form.POST_WITH_BODY, "/members",
      "makes a [change](#bodies), and returns the new `era`, its `members` and `safeToStop` when"
          + " it is active"),
  CANCEL_CHANGE(Form.POST, "/members/cancel",
      "returns the `cancelled` changes; 409 if none is pending or it is too late"),
  PLAN_CHANGE(Form.POST_WITH_BODY, "/members/plan",
      "what a [change](#bodies) would do; 200 also if it has `refusals`"),
  LIMITS(Form.GET, "/limits", "the [limits](#bodies) that all replicas apply"),
  CHANGE_LIMITS(Form.POST_WITH_BODY, "/limits", "changes the given [limits](#bodies)"),
  LEADER(Form.GET, "/leader", "the `leader` that this `node` knows, with `ballot` and `era`"),
  TRANSFER_LEADERSHIP(Form.POST, "/leader", "with `?to=n2`: makes that member the `leader`");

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

  private final Form form;
  private final String path;
  private final String meaning;

  AdminRoute(Form form, String path, String meaning) {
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
