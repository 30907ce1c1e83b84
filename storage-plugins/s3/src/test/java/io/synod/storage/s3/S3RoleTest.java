package io.synod.storage.s3;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;

/** Some standard places of credentials need a further module of the client at run time. */
@Tag("slow")
class S3RoleTest {
  private static final String ENDPOINT = "aws.endpointUrlSts";
  private static final String REGION = "aws.region";
  private static final byte[] ANSWER = """
      <AssumeRoleWithWebIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/">
        <AssumeRoleWithWebIdentityResult><Credentials>
          <AccessKeyId>key of the pod</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
          <SessionToken>token</SessionToken><Expiration>2100-01-01T00:00:00Z</Expiration>
        </Credentials></AssumeRoleWithWebIdentityResult>
      </AssumeRoleWithWebIdentityResponse>
      """.getBytes(StandardCharsets.UTF_8);

  @TempDir
  private Path directory;

  @Test
  void theRoleOfAPodGivesCredentials() throws Exception {
    HttpServer service =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    service.createContext("/", request -> {
      request.sendResponseHeaders(200, ANSWER.length);
      request.getResponseBody().write(ANSWER);
      request.close();
    });
    service.start();
    System.setProperty(ENDPOINT, "http://127.0.0.1:" + service.getAddress().getPort());
    System.setProperty(REGION, "eu-west-1");
    try (var role = WebIdentityTokenFileCredentialsProvider.builder()
        .webIdentityTokenFile(Files.writeString(directory.resolve("token"), "of the pod"))
        .roleArn("arn:aws:iam::123456789012:role/orders").roleSessionName("n1").build()) {
      assertThat(role.resolveCredentials().accessKeyId()).isEqualTo("key of the pod");
    } finally {
      System.clearProperty(ENDPOINT);
      System.clearProperty(REGION);
      service.stop(0);
    }
  }
}
