package io.synod.typed.cache;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import java.util.concurrent.CompletionStage;

/** As {@code Node.read}. Not nested in {@link Endpoint}, where the Javadoc of JDK 17 fails. */
public interface Queries {
  CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId minIndex, byte[] query);
}
