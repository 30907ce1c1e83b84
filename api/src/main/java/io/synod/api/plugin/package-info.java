/**
 * The options (plugins) of a node: how they are found, described, configured and created.
 *
 * <p>May use the interfaces of all slots, and what they need. Never {@code node}.
 */
package io.synod.api.plugin;
