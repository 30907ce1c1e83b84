package io.synod.api.storage;

import io.synod.api.MayGrow;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;

/**
 * The owner of a store: written when the store is created, and checked at every opening. Later
 * releases may add components.
 */
@MayGrow
public record StoreIdentity(String cluster, NodeId node, Incarnation incarnation) {}
