/**
 * The file system ({@link io.synod.files.Disk}), the files of a state on disk, and the log files.
 * The runtime and the simulator run this code on different file systems. It blocks, but starts no
 * thread and reads no clock.
 *
 * <pre>
 * synod-state/work       the state machine works here; emptied at each start
 * synod-state/staging    the files of the snapshot that is being taken
 * synod-state/incoming   the files that a peer has sent so far
 * synod-state/reading    links for backups and for {@code members force}
 * synod-state/files      the files of all snapshots, named by their hashes
 * synod-log              the applied log
 * </pre>
 *
 * <p>May use the API, {@code security}, and {@code replication} for the version of snapshots. Never
 * the runtime or a storage.
 */
@Internal
package io.synod.files;

import io.synod.api.Internal;
