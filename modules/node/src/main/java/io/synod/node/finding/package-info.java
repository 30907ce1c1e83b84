/**
 * The problems and warnings that any part of a node can report, and their wording.
 *
 * <p>May use the API only, so that all parts can use it.
 */
@Internal
package io.synod.node.finding;

import io.synod.api.Internal;
