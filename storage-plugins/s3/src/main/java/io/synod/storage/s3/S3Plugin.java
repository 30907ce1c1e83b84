package io.synod.storage.s3;

import io.synod.api.passive.ConditionalStore;
import io.synod.api.passive.ConditionalStorePlugin;
import io.synod.api.passive.ServiceUrl;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Passive acceptors that are objects in a bucket. */
public final class S3Plugin extends ConditionalStorePlugin {
  /** The longest silence of the service, over all attempts of a request. */
  public static final Setting<Duration> TIMEOUT = Setting.duration("synod.s3.timeout",
      Duration.ofSeconds(5), Duration.ofMillis(100), Duration.ofMinutes(10),
      "how long a bucket may be silent before a request counts as failed; a short request is"
          + " repeated after a third of this time, and a long write gets a second more for each"
          + " 32 KiB");

  /** For services other than Amazon S3. */
  public static final Setting<String> ENDPOINT = Setting.text("synod.s3.endpoint", "",
      "URL of a service that is compatible with S3; empty: Amazon S3, or the endpoint of the AWS"
          + " environment or profile");

  /** The region of the buckets. */
  public static final Setting<String> REGION = Setting.text("synod.s3.region", "",
      "region of the buckets; empty: the one of the AWS environment or profile");

  private static final Pattern ADDRESS =
      Pattern.compile("s3://[a-z0-9][a-z0-9.-]{1,61}[a-z0-9](/[A-Za-z0-9_.-]+)+");

  /** For the service loader. */
  public S3Plugin() {}

  @Override
  public String name() {
    return "s3";
  }

  @Override
  public String description() {
    return "objects in a bucket of S3 or a compatible service: s3://bucket/name";
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(TIMEOUT, ENDPOINT, REGION);
  }

  @Override
  public List<String> validate(Settings settings) {
    String endpoint = settings.get(ENDPOINT);
    return endpoint.isEmpty() ? List.of()
        : ServiceUrl.validationError(ENDPOINT.key(), endpoint).stream().toList();
  }

  @Override
  public Optional<String> validationError(URI address) {
    return ADDRESS.matcher(address.toString()).matches() ? Optional.empty()
        : Optional.of("expected s3://bucket/name, without credentials: these come from the"
            + " environment, the AWS profile or the role of the machine");
  }

  @Override
  protected long maxBytes() {
    return S3Store.MAX_BYTES;
  }

  @Override
  protected ConditionalStore connect(URI address, Settings settings) throws StorageException {
    return S3Store.connect(address, settings);
  }
}
