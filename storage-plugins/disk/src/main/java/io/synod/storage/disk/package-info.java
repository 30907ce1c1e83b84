/**
 * Passive acceptors on disks (Disk Paxos). A disk is a directory with the file {@code identity} and
 * one area for each process. Only that process writes to the area: {@code area-<process>/lock},
 * {@code header} (two slots and a mark) and {@code log-<generation>} (records). The layout is in
 * docs/passive.md; the order of writes, and why it is safe, in {@code DiskStore}.
 */
@Internal
package io.synod.storage.disk;

import io.synod.api.Internal;
