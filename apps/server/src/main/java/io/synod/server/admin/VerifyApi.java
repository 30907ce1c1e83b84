package io.synod.server.admin;

import io.synod.api.model.NodeId;
import io.synod.api.replication.StateComparison;
import io.synod.server.http.AdminResponse;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;

/** Answers {@code /verify}. A comparison that was made has the code 200, whatever it shows. */
final class VerifyApi {
  private VerifyApi() {}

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
