/**
 * Apache Ratis for {@code synod bench --peers} and {@code synod bench --move --peers ratis}.
 *
 * <p>May use Ratis, the API, {@code tools.bench} and {@code testkit.cluster}. The tools find this
 * package only as a service.
 */
package io.synod.benchmarks.ratis;
