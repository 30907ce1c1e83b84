package io.synod.serving.host;

import io.synod.api.host.GroupId;
import io.synod.api.transport.ClientReceiver;

/** One start of a replica, with its gateway. */
public record ServingReplica(GroupId group, ClientReceiver clients) {}
