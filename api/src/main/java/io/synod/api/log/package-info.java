/**
 * Following the log: the commands that took effect, their events, and positions to continue from.
 *
 * <p>May use {@code model}.
 */
package io.synod.api.log;
