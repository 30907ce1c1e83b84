/**
 * A running node: its loop, the class that orders disk and network, its snapshots, its clients, its
 * start and its end.
 *
 * <pre>
 * transports, journal, snapshots, callers --- tasks ---&gt; queue ---&gt; loop ---&gt; core
 * core --- persist, sendAfterSync, sendNow ---&gt; DurabilityRule --- append, force ---&gt; journal
 *                                                              --- send, flush ---&gt; transport
 * journal --- onDisk ---&gt; queue ---&gt; loop --- what waited ---&gt; transport
 * </pre>
 */
@Internal(except = {BackupHeader.class, BackupRestorer.class})
package io.synod.runtime.node;

import io.synod.api.Internal;
