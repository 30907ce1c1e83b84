/**
 * Small programs that embed a cluster: with bytes, with records, and with plugins of their own.
 *
 * <p>May use the stable types only, as any application.
 */
package io.synod.examples.embedding;
