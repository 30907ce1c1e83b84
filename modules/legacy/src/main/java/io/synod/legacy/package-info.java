/**
 * The formats of release a82f4a2: its log, snapshots, segments and handshake. Other modules ask
 * these classes where they meet such data, and otherwise know the current formats only.
 *
 * <p>Nothing is converted. Votes keep their bytes, so replicas and passive acceptors cannot
 * disagree about a value, and there is no step at which a crash could lose one. Old files are
 * deleted like all others, when a snapshot has replaced them.
 *
 * <p>This code describes what that release wrote. It must not follow changes of the current
 * formats.
 *
 * <p>May use the API only.
 */
@Internal
package io.synod.legacy;

import io.synod.api.Internal;
