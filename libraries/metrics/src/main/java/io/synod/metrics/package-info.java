/** Measurements of a node for Micrometer. */
@Internal(except = {CommandTraces.class, NodeMetrics.class})
package io.synod.metrics;

import io.synod.api.Internal;
