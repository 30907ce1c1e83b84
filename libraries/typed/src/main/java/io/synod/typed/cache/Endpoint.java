package io.synod.typed.cache;

import io.synod.api.replication.Outcome;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The methods {@code submit} and {@code read} of a node or a client, which take bytes. */
public record Endpoint(Function<byte[], CompletionStage<Outcome>> commands, Queries queries) {}
