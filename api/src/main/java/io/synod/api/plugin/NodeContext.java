package io.synod.api.plugin;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Effects;
import io.synod.api.effect.EventLog;
import io.synod.api.effect.Timers;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import java.util.random.RandomGenerator;

/**
 * What every layer of a node may use. One per node; only the node's loop uses it.
 *
 * @param self the node's id
 * @param incarnation the incarnation of its store
 * @param initialConfiguration the configuration of era 0
 * @param random a generator with a seed, so that a simulation can repeat a run
 */
public record NodeContext(
    NodeId self, Incarnation incarnation, Configuration initialConfiguration, Effects effects,
    Clock clock, Timers timers, RandomGenerator random, EventLog log, Settings settings) {}
