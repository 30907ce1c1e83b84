package io.synod.tools.reference;

import io.synod.security.Role;
import io.synod.server.admin.AdminRoute;
import java.util.List;
import java.util.stream.Stream;

/** The generated part of docs/http.md. */
final class RouteReference {
  private RouteReference() {}

  static Markdown markdown() {
    return new Markdown().table(List.of("request", "role", "answer"),
        Stream.of(AdminRoute.values()).map(route -> List.of(
            Markdown.code(route.method() + " " + route.path()),
            route.role().map(Role::label).orElse("none"), route.meaning())).toList());
  }
}
