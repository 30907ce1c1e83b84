/**
 * An HTTP port with access checks and streams, for the admin port and the playground. Its users
 * bring their own routes.
 *
 * <p>May use Netty, {@code transport.pipeline} and {@code security}. Never {@code admin}.
 */
@Internal
package io.synod.admin.http;

import io.synod.api.Internal;
