/**
 * The command {@code compare}: variants side by side, as they should be and as measured.
 *
 * <p>May use {@code scenario}, {@code cluster}, {@code load} and {@code report}, the libraries and
 * the server. Never another command of the tools.
 */
package io.synod.tools.compare;
