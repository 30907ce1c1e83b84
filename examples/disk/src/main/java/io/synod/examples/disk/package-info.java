/**
 * The inventory with its tables on disk (docs/disk.md), and its copy in PostgreSQL
 * (docs/following.md).
 *
 * <p>May use only stable types.
 */
package io.synod.examples.disk;
