/**
 * Many groups in one process: a host, the groups that it runs, and the changes to both.
 *
 * <p>May use {@code model}, {@code node} and {@code transport}.
 */
package io.synod.api.host;
