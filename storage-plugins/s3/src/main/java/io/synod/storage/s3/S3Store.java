package io.synod.storage.s3;

import io.synod.api.passive.ConditionalStore;
import io.synod.api.passive.TimedRequest;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Objects below one name in a bucket; the version of a value is its ETag. The client takes the
 * credentials from the standard places, and repeats failed requests with increasing delays.
 */
final class S3Store implements ConditionalStore {
  private static final int PRECONDITION_FAILED = 412;
  private static final int CONFLICT = 409;
  private static final int ATTEMPTS = 3;
  static final long MAX_BYTES = 1L << 30;
  /** A longer request may seem silent while it is on its way. */
  private static final int SHORT_BYTES = 16 << 10;

  private final URI address;
  private final Duration timeout;
  /** Limits only the time without data: a request that hangs is repeated, a slow one goes on. */
  private final S3Client client;
  /** Its sockets have no time-out; each of its requests has one that grows with its size. */
  private final S3Client forLongWrites;

  private S3Store(URI address, Settings settings) {
    this.address = address;
    this.timeout = settings.get(S3Plugin.TIMEOUT);
    this.client = client(settings, timeout.dividedBy(ATTEMPTS));
    this.forLongWrites = client(settings, Duration.ZERO);
  }

  /** Sends no request yet. */
  static S3Store connect(URI address, Settings settings) throws StorageException {
    try {
      return new S3Store(address, settings);
    } catch (SdkException | IllegalArgumentException e) {
      throw new StorageException("the client for " + address + " cannot be set up: "
          + e.getMessage(), e);
    }
  }

  private static S3Client client(Settings settings, Duration silence) {
    String endpoint = settings.get(S3Plugin.ENDPOINT);
    String region = settings.get(S3Plugin.REGION);
    // Values have a checksum of their own, and not all services know those of newer clients.
    S3ClientBuilder builder = S3Client.builder()
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
        .httpClientBuilder(Apache5HttpClient.builder()
            .connectionTimeout(settings.get(S3Plugin.TIMEOUT).dividedBy(ATTEMPTS))
            .socketTimeout(silence))
        .overrideConfiguration(
            limits -> limits.retryStrategy(retries -> retries.maxAttempts(ATTEMPTS)));
    if (!endpoint.isEmpty()) {
      builder.endpointOverride(URI.create(endpoint)).forcePathStyle(true);
    }
    if (!region.isEmpty()) {
      builder.region(Region.of(region));
    } else if (!endpoint.isEmpty()) {
      builder.region(regionOfOtherService());
    }
    return builder.build();
  }

  /**
   * Unlike the standard chain, this does not ask the metadata service of EC2: the region of the
   * machine says nothing about another service. Most services without regions accept us-east-1.
   */
  private static Region regionOfOtherService() {
    return new AwsRegionProviderChain(new SystemSettingsRegionProvider(),
        new AwsProfileRegionProvider(), () -> Region.US_EAST_1).getRegion();
  }

  @Override
  public String place() {
    return address.toString();
  }

  @Override
  public long maxBytes() {
    return MAX_BYTES;
  }

  private String key(String name) {
    return address.getPath().substring(1) + "/" + name;
  }

  @Override
  public Optional<VersionedValue> read(String name) throws StorageException {
    try {
      ResponseBytes<GetObjectResponse> found = client.getObjectAsBytes(
          request -> request.bucket(address.getAuthority()).key(key(name)));
      return Optional.of(new VersionedValue(found.response().eTag(), found.asByteArray()));
    } catch (NoSuchKeyException e) {
      return Optional.empty();
    } catch (SdkException e) {
      throw failure(e);
    }
  }

  @Override
  public Optional<String> create(String name, byte[] value) throws StorageException {
    return put(name, value, request -> request.ifNoneMatch("*"));
  }

  @Override
  public Optional<String> replace(String name, String version, byte[] value)
      throws StorageException {
    return put(name, value, request -> request.ifMatch(version));
  }

  private Optional<String> put(
      String name, byte[] value, Consumer<PutObjectRequest.Builder> condition)
      throws StorageException {
    PutObjectRequest.Builder request =
        PutObjectRequest.builder().bucket(address.getAuthority()).key(key(name));
    condition.accept(request);
    boolean isLong = value.length > SHORT_BYTES;
    if (isLong) {
      request.overrideConfiguration(
          limits -> limits.apiCallTimeout(timeout.plus(TimedRequest.sendingTime(value.length))));
    }
    try {
      return Optional.of((isLong ? forLongWrites : client)
          .putObject(request.build(), RequestBody.fromBytes(value)).eTag());
    } catch (S3Exception e) {
      int status = e.statusCode();
      if (e instanceof NoSuchKeyException || status == PRECONDITION_FAILED || status == CONFLICT) {
        return Optional.empty();
      }
      throw failure(e);
    } catch (SdkException e) {
      throw failure(e);
    }
  }

  /** Without the ids of requests, because the log has equal failures in a row only once. */
  private StorageException failure(SdkException e) {
    String reason = e.rawMessage();
    if (e instanceof AwsServiceException refusal && refusal.awsErrorDetails() != null) {
      AwsErrorDetails details = refusal.awsErrorDetails();
      reason = Stream.of(details.errorCode(), details.errorMessage())
          .filter(Objects::nonNull).map(text -> text + ", ").collect(Collectors.joining())
          + "status " + refusal.statusCode();
    }
    return new StorageException("the bucket of " + address + " reports: " + reason, e);
  }

  @Override
  public void close() {
    client.close();
    forLongWrites.close();
  }
}
