package io.synod.typed.cache;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.StateMachine;

/** The context of a command. */
record At(InstanceId instance, long timeMillis, long tokenFloor, int logFormat)
    implements StateMachine.Context {}
