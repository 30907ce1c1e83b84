/**
 * A state machine and the test that runs it on simulated clusters.
 *
 * <p>May use the stable types only, as any application.
 */
package io.synod.examples.testing;
