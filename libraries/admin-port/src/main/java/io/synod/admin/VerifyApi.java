package io.synod.admin;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.synod.admin.http.AdminRequest;
import io.synod.admin.http.AdminResponse;
import io.synod.api.host.ReplicaName;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.replication.StateComparison;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/** Answers {@code /verify} and {@code /rebuild}. */
final class VerifyApi {
  private VerifyApi() {}

  /** The request names the node, so that a wrong address costs no other one its state. */
  static CompletionStage<AdminResponse> rebuild(Node node, AdminRequest request) {
    NodeId wanted = NodeId.of(request.parameter("node"));
    NodeId source = NodeId.of(request.parameter("from"));
    return node.status().thenCompose(status -> {
      NodeId process = ReplicaName.of(status.node()).filter(any -> node.groupName().isPresent())
          .map(ReplicaName::host).orElse(status.node());
      if (!wanted.equals(process) && !wanted.equals(status.node())) {
        throw new IllegalArgumentException("this is " + process + ", so nothing was changed: send"
            + " the request to the admin port of " + wanted);
      }
      return node.rebuildFrom(source);
    }).handle((last, failure) -> failure == null
        ? AdminResponse.ok(Map.of("instance", last.number()))
        : AdminResponse.failed(HttpResponseStatus.CONFLICT, failure));
  }

  /** A comparison that was made has the code 200, whatever it shows. */
  static AdminResponse answer(StateComparison result) {
    return AdminResponse.ok(fields(result));
  }

  private static Map<String, Object> fields(StateComparison result) {
    TreeSet<NodeId> all = new TreeSet<>(result.hashes().keySet());
    all.addAll(result.missing().keySet());
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("instance", result.instance().number());
    fields.put("verdict", result.verdict().name().toLowerCase(Locale.ROOT));
    fields.put("summary", result.describe());
    fields.put("differing", result.differing().stream().map(NodeId::name).toList());
    fields.put("differingParts", result.differingParts());
    fields.put("reorderedParts", result.reorderedParts());
    fields.put("replicas", all.stream().map(node -> replica(result, node)).toList());
    return fields;
  }

  private static Map<String, Object> replica(StateComparison result, NodeId node) {
    StateComparison.Hash hash = result.hashes().get(node);
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("node", node.name());
    fields.put("version", hash == null ? null : hash.version());
    fields.put("hash", hash == null ? null : hash.sha256());
    fields.put("problem", result.missing().get(node));
    return fields;
  }
}
