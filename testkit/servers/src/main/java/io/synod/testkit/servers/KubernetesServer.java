package io.synod.testkit.servers;

import io.synod.testkit.cluster.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.function.Predicate;

/** A real API server of Kubernetes and its etcd; both programs must be on the PATH. */
public final class KubernetesServer implements AutoCloseable {
  private static final String PROGRAM = "kube-apiserver";
  private static final String TOKEN = "test-token";

  private final EtcdServer etcd;
  private final Process process;
  private final Access access;

  /** What a client needs: the address, and the files with a token and the server's certificate. */
  public record Access(String url, Path token, Path certificate) {}

  private KubernetesServer(EtcdServer etcd, Process process, Access access) {
    this.etcd = etcd;
    this.process = process;
    this.access = access;
  }

  /** Whether both programs are on the PATH. */
  public static boolean installed() {
    return EtcdServer.installed("etcd") && EtcdServer.installed(PROGRAM);
  }

  /** Starts both below {@code directory}, and blocks until a client finds them {@code ready}. */
  public static KubernetesServer start(Path directory, Predicate<Access> ready) throws Exception {
    EtcdServer etcd = EtcdServer.start();
    Path accounts = accountKeys(directory);
    Path users = Files.writeString(directory.resolve("users.csv"),
        TOKEN + ",synod,1,system:masters\n");
    Path token = Files.writeString(directory.resolve("token"), TOKEN + "\n");
    Path log = directory.resolve("apiserver.log");
    int port = FreePorts.one();
    String url = "https://127.0.0.1:" + port;
    Process process = new ProcessBuilder(PROGRAM, "--etcd-servers=" + etcd.endpoint(),
        "--bind-address=127.0.0.1", "--secure-port=" + port,
        "--cert-dir=" + directory.resolve("certificates"), "--token-auth-file=" + users,
        "--service-account-issuer=" + url, "--service-account-key-file=" + accounts,
        "--service-account-signing-key-file=" + accounts, "--authorization-mode=RBAC",
        "--service-cluster-ip-range=10.0.0.0/24")
        .redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Access access = new Access(url, token, directory.resolve("certificates/apiserver.crt"));
    KubernetesServer server = new KubernetesServer(etcd, process, access);
    try {
      EtcdServer.await(() -> ready.test(access), process, log);
      return server;
    } catch (IOException e) {
      server.close();
      throw e;
    }
  }

  /** The key that signs the tokens of service accounts. */
  private static Path accountKeys(Path directory) throws IOException, GeneralSecurityException {
    KeyPair keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
    return Files.writeString(directory.resolve("accounts.pem"), "-----BEGIN PRIVATE KEY-----\n"
        + Base64.getMimeEncoder().encodeToString(keys.getPrivate().getEncoded())
        + "\n-----END PRIVATE KEY-----\n");
  }

  /** The access of an administrator. */
  public Access access() {
    return access;
  }

  @Override
  public void close() throws IOException, InterruptedException {
    process.destroyForcibly().waitFor();
    etcd.close();
  }
}
