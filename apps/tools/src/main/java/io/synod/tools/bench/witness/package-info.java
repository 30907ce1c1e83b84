/**
 * {@code synod bench witness}: measures two nodes and a bucket against three ordinary members.
 *
 * <p>May use {@code cluster}, {@code load} and {@code report}, and the bucket of
 * {@code testkit.servers}. Never the other measurements of {@code bench}.
 */
package io.synod.tools.bench.witness;
