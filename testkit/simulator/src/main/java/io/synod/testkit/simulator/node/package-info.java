/**
 * Simulated processes: nodes with all their restarts, and the configuration master. They run the
 * production classes on simulated effects.
 *
 * <p>May use the algorithms, {@code serving}, {@code oracle}, {@code trace}, and the parts that
 * nodes consist of. Never {@code fault}, {@code workload} or {@code run}.
 */
@Internal
package io.synod.testkit.simulator.node;

import io.synod.api.Internal;
