/**
 * Records the events of a run with virtual time, for tools, and writes and reads them as
 * JSON lines.
 *
 * <p>May use the API, {@code oracle} and Jackson. Never the simulator.
 */
@Internal(except = {TraceEvent.class, TraceReader.class})
package io.synod.testkit.trace;

import io.synod.api.Internal;
