/**
 * The backup of all groups of a cluster of hosts, and its restore. Both reach the groups through
 * {@code ClusterGroups}, so a host and the command line run the same steps.
 *
 * <p>May use the backups of {@code node}, and the types of the master's directory. Never a running
 * host.
 */
@Internal
package io.synod.runtime.host.backup;

import io.synod.api.Internal;
