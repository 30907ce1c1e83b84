package io.synod.admin;

import io.synod.admin.http.AdminRequest;
import io.synod.admin.http.AdminResponse;
import io.synod.admin.http.EventStream;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.node.UpgradeStatus;
import io.synod.api.replication.StateComparison;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What an admin port serves: a single node or a host. Any thread; no method blocks. */
sealed interface Served permits NodeApi, HostApi {
  /** The files of the dashboard, with the page first. */
  String[] pages();

  /** Why this process has no routes of that scope, and what to use; empty if it has them. */
  Optional<String> lacks(AdminRoute.Scope scope);

  /** Throws IllegalArgumentException if the request is meant for another kind of process. */
  default AdminRequest checked(AdminRequest request) {
    return request;
  }

  /** Completes when the loop has answered. */
  CompletionStage<?> alive();

  /** Of the process, with its other ports. */
  CompletionStage<Health> health();

  /** The fields of {@code /status}. */
  CompletionStage<Map<String, Object>> status();

  CompletionStage<UpgradeStatus> upgradeStatus();

  CompletionStage<UpgradeStatus> finalizeUpgrade();

  /** Says whether this process, or the one that the request names, may be stopped now. */
  CompletionStage<AdminResponse> mayStop(AdminRequest request);

  /** Either parameter works everywhere: to ignore one would answer for another process. */
  static Optional<NodeId> toStop(AdminRequest request) {
    return request.optional("node").or(() -> request.optional("host")).map(NodeId::of);
  }

  /** The replica that the request concerns. */
  CompletionStage<Node> replica(AdminRequest request);

  /** The backup of the node, or of the group that the request names. */
  default CompletionStage<InputStream> backup(AdminRequest request) {
    return replica(request).thenCompose(Node::forceBackup); // a minority may be right
  }

  /** Compares the replicas of the node, or of the group that the request names. */
  default CompletionStage<StateComparison> verify(AdminRequest request) {
    return replica(request).thenCompose(Node::verify);
  }

  /** Says who leads. */
  default CompletionStage<AdminResponse> leader(AdminRequest request) {
    return replica(request).thenCompose(node -> new MembersApi(node).leader(request));
  }

  /** Makes another member or host the leader. */
  default CompletionStage<AdminResponse> transfer(AdminRequest request) {
    return replica(request).thenCompose(node -> new MembersApi(node).transfer(request));
  }

  /** The port is about to listen. */
  void start(EventStream events);
}
