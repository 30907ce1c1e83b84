/**
 * {@code synod bench leases}: measures cached reads, and writes that revoke leases.
 *
 * <p>May use {@code cluster} and {@code report}. Never the other measurements of {@code bench}.
 */
package io.synod.tools.bench.leases;
