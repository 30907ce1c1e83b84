/**
 * Passive acceptors on disks (Disk Paxos). A disk is a directory with the file {@code identity} and
 * one area for each process. Only that process writes to the area: {@code area-<process>/lock},
 * {@code header} (two slots and a mark) and {@code log-<generation>} (records). The layout is in
 * docs/formats.md; the order of writes, and why it is safe, in {@code DiskStore}.
 *
 * <p>May use the API, {@code storage.file}, {@code passive.sharedstorage}, {@code retransmission}
 * and {@code legacy}; for the disk server also Netty and {@code security}. Never the runtime.
 */
@Internal
package io.synod.storage.disk;

import io.synod.api.Internal;
