package io.synod.tools.reference;

import io.synod.admin.AdminRoute;
import io.synod.security.Role;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The generated part of docs/http.md. */
final class RouteReference {
  private RouteReference() {}

  static Markdown markdown() {
    return new Markdown()
        .table(List.of("request", "role", "answer"), Stream.of(AdminRoute.values())
            .filter(route -> route.scope() != AdminRoute.Scope.HOSTS)
            .map(route -> row(route.method(), route.path(), route.role(), route.meaning()))
            .toList())
        .table(List.of("request to a host", "role", "answer"), Stream.of(AdminRoute.values())
            .filter(route -> route.scope() != AdminRoute.Scope.NODE)
            .map(route -> row(route.method(), route.path(), route.role(), route.meaningAtHost()))
            .toList());
  }

  private static List<String> row(String method, String path, Optional<Role> role, String answer) {
    return List.of(
        Markdown.code(method + " " + path), role.map(Role::label).orElse("none"), answer);
  }
}
