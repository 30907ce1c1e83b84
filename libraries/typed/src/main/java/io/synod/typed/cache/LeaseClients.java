package io.synod.typed.cache;

import io.synod.typed.ClientTime;
import io.synod.typed.TypedClient;
import io.synod.typed.Types;

/** Creates clients with caches for a simulation, which is no part of the stable API. */
public final class LeaseClients {
  private LeaseClients() {}

  public static <S extends Leases.In> LeaseClient<S> in(ClientTime time, Types<S> types,
      TypedClient.Submitter submitter, TypedClient.Reader reader, long cacheBytes) {
    return new LeaseClient<>(time.names().get(),
        new Link(types, new Endpoint(submitter::submit, reader::read), time), cacheBytes);
  }
}
