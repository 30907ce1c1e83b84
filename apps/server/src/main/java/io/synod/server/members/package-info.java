/**
 * {@code synod members}, {@code leader} and {@code limits}: show and change members, leader and
 * limits while the service runs, over the admin port of one node.
 */
package io.synod.server.members;
