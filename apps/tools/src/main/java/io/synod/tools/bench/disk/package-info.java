/**
 * {@code synod bench disk}: key-value servers with their state on disk, and consumers of their log.
 *
 * <p>May use {@code scenario}, {@code peers}, the clusters, loads and reports of the tools, and the
 * server.
 */
package io.synod.tools.bench.disk;
