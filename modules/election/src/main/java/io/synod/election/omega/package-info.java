/**
 * Ω with epochs: the weak leader election for processes that crash and recover (Deconstructing
 * Paxos, figures 17 and 28), with additions for systems that run for a long time.
 * {@link io.synod.election.omega.OmegaPlugin} explains each difference from the figures.
 *
 * <p>The tests that run Ω on whole clusters, {@code Omega…Test}, are in testkit/contracts.
 *
 * <p>May use the API only.
 */
@Internal
package io.synod.election.omega;

import io.synod.api.Internal;
