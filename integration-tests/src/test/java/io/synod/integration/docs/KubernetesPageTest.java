package io.synod.integration.docs;

import static io.synod.integration.harness.ShellWords.quoted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.integration.harness.ShellWords;
import io.synod.testkit.servers.EtcdServer;
import io.synod.testkit.servers.KubernetesServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manifest under the real controllers. No pod runs: the test says which ones are ready. */
@Tag("packages")
class KubernetesPageTest extends PageTest {
  private static final String PODS = "kubectl get pods --no-headers"
      + " -o custom-columns=NAME:.metadata.name,RELEASE:.metadata.annotations.release"
      + " | tr -s ' \\n' ' '";

  @Test
  void anUpdateKeepsTheQuorumAndAlsoRepairsAClusterWithoutAReadyPod() throws Exception {
    assumeTrue(KubernetesServer.installed() && EtcdServer.installed("kubectl"),
        "etcd, kube-apiserver and kubectl are not on the PATH");
    try (KubernetesServer server = KubernetesServer.start(directory, access ->
        shell.run(logIn(access) + "; kubectl get namespace default || true").contains("Active"))) {
      shell.run(logIn(server.access()));
      deploy();
      mark(true, 0, 1, 2);

      mark(false, 0);
      release(2);
      shell.run(Section.KUBERNETES_UPDATE.commands("^apps.*", "$0 >update.log 2>&1 &"));
      shell.runUntil("cat update.log", "replacing synod-0");
      awaitPods("synod-0 2 synod-1 <none> synod-2 <none>");
      shell.runUntil("tail -n 1 update.log", "2 of 3 pods are ready");
      mark(true, 0);
      awaitPods("synod-0 2 synod-1 <none> synod-2 2");

      // While one pod is ready, the script replaces none, so it cannot act between these steps.
      mark(false, 0, 2);
      release(3);
      shell.runUntil("tail -n 1 update.log", "may be a part of the quorum");
      mark(false, 1);
      awaitPods("synod-0 2 synod-1 <none> synod-2 3");
      shell.runUntil("tail -n 1 update.log", "0 of 3 pods are ready");
      mark(false, 2);
      awaitPods("synod-0 2 synod-1 3 synod-2 3");
      mark(false, 1);
      awaitPods("synod-0 3 synod-1 3 synod-2 3");
      mark(true, 0, 1, 2);
      assertThat(shell.run("wait $! && cat update.log")).contains("all 3 pods are up to date");

      release(4);
      shell.run("apps/packaging/kubernetes/update synod ls >update.log 2>&1 &");
      shell.runUntil("cat update.log", "waiting until synod-2 may stop");
      shell.run("touch synod-2");
      awaitPods("synod-0 3 synod-1 3 synod-2 4");

      mark(false, 0, 1);
      mark(true, 2);
      shell.runUntil("tail -n 1 update.log", "1 of 3 pods are ready; ls: ");
      shell.run("touch synod-1");
      awaitPods("synod-0 3 synod-1 4 synod-2 4");
    }
  }

  private static String logIn(KubernetesServer.Access access) {
    return "export KUBECONFIG=$PWD/kubeconfig KUBECACHEDIR=$PWD/cache"
        + "; kubectl config set-cluster c --server " + access.url()
        + " --certificate-authority " + quoted(access.certificate())
        + "; kubectl config set-credentials u --token $(cat " + quoted(access.token()) + ")"
        + "; kubectl config set-context c --cluster c --user u; kubectl config use-context c";
  }

  private void deploy() {
    shell.run("kube-controller-manager --kubeconfig=kubeconfig --secure-port=0 --leader-elect=false"
        + " --controllers=statefulset,disruption,serviceaccount >controllers.log 2>&1 &");
    shell.run("mkdir apps && cp -r " + ShellWords.root() + "/apps/packaging apps");
    assertThat(shell.run(Section.KUBERNETES_SECRETS.commands()))
        .contains("secret/synod-users created");
    shell.run(Section.KUBERNETES.commands());
    awaitPods("synod-0 <none> synod-1 <none> synod-2 <none>");
  }

  private void awaitPods(String releases) {
    shell.runUntil(PODS, releases);
  }

  private void release(int number) {
    shell.run("kubectl patch statefulset synod -p "
        + "'{spec: {template: {metadata: {annotations: {release: \"%d\"}}}}}'".formatted(number)
            .replaceAll("(\\w+):", "\"$1\":"));
  }

  private void mark(boolean ready, int... pods) {
    String status = """
        {"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "%s"}],\
         "containerStatuses": [{"name": "synod", "started": true}]}}\
        """.formatted(ready ? "True" : "False");
    for (int pod : pods) {
      shell.run("kubectl patch pod synod-" + pod + " --subresource status -p '" + status + "'");
    }
  }
}
