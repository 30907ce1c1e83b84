/** The problems and warnings that any part of a node can report, and their wording. */
@Internal
package io.synod.node.finding;

import io.synod.api.Internal;
