/**
 * {@code synod members}, {@code leader} and {@code limits}: show and change members, leader and
 * limits while the service runs, over the admin port of one node.
 *
 * <p>May use {@code client} and the requests of {@code admin}, {@code cli}, {@code node}
 * and {@code application}, and the runtime and the algorithms for their settings and formats.
 */
@Internal
package io.synod.commands.members;

import io.synod.api.Internal;
