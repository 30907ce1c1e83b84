/**
 * Decides when each kind of fault happens, injects it, and repairs as an operator would. A
 * {@code FaultBudget} limits how much may fail at a time.
 *
 * <p>May use {@code node} and all parts below it, the algorithms and the oracles. Never
 * {@code workload} or {@code run}.
 */
@Internal
package io.synod.testkit.simulator.fault;

import io.synod.api.Internal;
