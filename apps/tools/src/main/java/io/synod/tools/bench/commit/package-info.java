/**
 * {@code synod bench commit}: measures transactions over two groups against single commands.
 *
 * <p>May use {@code cluster} and {@code report}. Never the other measurements of {@code bench}.
 */
package io.synod.tools.bench.commit;
