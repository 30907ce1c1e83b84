/**
 * An HTTP port with access checks and streams, for the admin port and the playground. Its users
 * bring their own routes.
 *
 * <p>May use Netty, {@code transport.pipeline}, {@code security}, and {@code keys} for the port's
 * certificate. Never {@code admin}.
 */
package io.synod.server.http;
