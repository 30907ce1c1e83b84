/**
 * Who should lead, above any election: preferences, transfers, and nodes whose elections differ.
 */
@Internal
package io.synod.node.leader;

import io.synod.api.Internal;
