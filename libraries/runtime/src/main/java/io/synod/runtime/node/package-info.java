/**
 * A running node. This package starts and ends it, and has the handles that the embedding program
 * calls. {@code NodeStarter} starts both kinds, a {@code LogNode} and a {@code RegisterNode}.
 *
 * <pre>
 * transports, journal, snapshots, callers --- tasks ---&gt; queue ---&gt; loop ---&gt; core
 * core --- persist, sendAfterSync, sendNow ---&gt; DurabilityRule --- append, force ---&gt; journal
 *                                                              --- send, flush ---&gt; transport
 * journal --- onDisk ---&gt; queue ---&gt; loop --- what waited ---&gt; transport
 * </pre>
 *
 * <p>The parts, from the lowest:
 * <ul>
 * <li>{@code loop} has the threads of the algorithms; {@code monitor} measures and watches.
 * <li>{@code request} and {@code members} take the requests of callers; {@code listener} reports
 *     changes.
 * <li>{@code snapshot} and {@code io} do the work on disk and network.
 * <li>{@code backup} reads backups and founds clusters.
 * </ul>
 *
 * <p>May use its sub-packages, the other packages below {@code runtime}, the algorithms,
 * {@code serving}, {@code files}, {@code codec}, {@code security} and {@code callbacks}. Never
 * {@code Synod} or its builder.
 */
@Internal(except = {BackupHeader.class, BackupRestorer.class, StoppedNode.class})
package io.synod.runtime.node;

import io.synod.api.Internal;
