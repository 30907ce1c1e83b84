package io.synod.storage.etcd;

import io.synod.api.passive.ConditionalStore.VersionedValue;
import io.synod.api.passive.ServiceUrl;
import io.synod.api.passive.TimedRequest;
import io.synod.storage.etcd.Protobuf.Fields;
import io.synod.storage.etcd.Protobuf.Writer;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/**
 * The gRPC service of a member, for clients that its gateway refuses. It is not the first choice,
 * because the HTTP client of the JDK needs TLS for it, and drops the trailers that say why a
 * request has failed. The numbers of the fields are those of etcd's {@code rpc.proto}.
 */
record GrpcApi(HttpClient http, String endpoint, Duration timeout) implements EtcdApi {
  /** A flag for compression, and the length. */
  private static final int PREFIX_BYTES = 5;

  // Of all answers, and of their header.
  private static final int HEADER = 1;
  private static final int HEADER_REVISION = 3;
  // Authenticate
  private static final int NAME = 1;
  private static final int PASSWORD = 2;
  private static final int TOKEN = 2;
  // Range and Put
  private static final int KEY = 1;
  private static final int PUT_VALUE = 2;
  private static final int KVS = 2;
  private static final int KV_MOD_REVISION = 3;
  private static final int KV_VALUE = 5;
  // Txn
  private static final int COMPARE = 1;
  private static final int COMPARE_TARGET = 2;
  private static final int TARGET_MOD = 2;
  private static final int COMPARE_KEY = 3;
  private static final int COMPARE_MOD_REVISION = 6;
  private static final int SUCCESS = 2;
  private static final int REQUEST_PUT = 2;
  private static final int SUCCEEDED = 2;

  @Override
  public String authenticate(String user, String password) throws IOException {
    Writer login = new Writer().bytes(NAME, user.getBytes(StandardCharsets.UTF_8))
        .bytes(PASSWORD, password.getBytes(StandardCharsets.UTF_8));
    return new String(call("", "Auth/Authenticate", login).bytes(TOKEN), StandardCharsets.UTF_8);
  }

  @Override
  public Optional<VersionedValue> get(String token, byte[] key) throws IOException {
    Fields answer = call(token, "KV/Range", new Writer().bytes(KEY, key));
    Fields found = answer.message(KVS);
    return !answer.has(KVS) ? Optional.empty() : Optional.of(
        new VersionedValue(Long.toString(found.number(KV_MOD_REVISION)), found.bytes(KV_VALUE)));
  }

  @Override
  public Optional<String> putIf(String token, byte[] key, long revision, byte[] value)
      throws IOException {
    Fields answer = call(token, "KV/Txn", new Writer()
        .message(COMPARE, new Writer().number(COMPARE_TARGET, TARGET_MOD).bytes(COMPARE_KEY, key)
            .number(COMPARE_MOD_REVISION, revision))
        .message(SUCCESS, new Writer()
            .message(REQUEST_PUT, new Writer().bytes(KEY, key).bytes(PUT_VALUE, value))));
    return answer.number(SUCCEEDED) == 0 ? Optional.empty()
        : Optional.of(Long.toString(answer.message(HEADER).number(HEADER_REVISION)));
  }

  /** A call has succeeded if its answer has a message. */
  private Fields call(String token, String method, Writer message) throws IOException {
    byte[] bytes = message.toBytes();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(ServiceUrl.resolve(endpoint, "/etcdserverpb." + method))
            .version(HttpClient.Version.HTTP_2)
            .header("Content-Type", "application/grpc").header("TE", "trailers")
            .POST(HttpRequest.BodyPublishers.ofByteArray(ByteBuffer
                .allocate(PREFIX_BYTES + bytes.length).put((byte) 0).putInt(bytes.length).put(bytes)
                .array()));
    if (!token.isEmpty()) {
      request.header("token", token);
    }
    HttpResponse<byte[]> answer = TimedRequest.sendUntilSilent(http, request.build(), timeout);
    ByteBuffer body = ByteBuffer.wrap(answer.body());
    if (answer.statusCode() != 200) {
      throw new IOException("status " + answer.statusCode() + " for gRPC, which a client"
          + " certificate with a common name needs");
    } else if (!body.hasRemaining()) {
      throw new Refusal(
          method + " has failed", answer.headers().firstValue("grpc-message").orElse(""));
    } else if (body.remaining() < PREFIX_BYTES || body.get() != 0
        || body.getInt() != body.remaining()) {
      throw new IOException("the answer to " + method + " is incomplete");
    }
    return Fields.of(body);
  }
}
