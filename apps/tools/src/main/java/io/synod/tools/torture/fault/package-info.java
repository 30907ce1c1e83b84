/**
 * The kinds of faults, and the repairs after them. Each {@code Fault} acts on a {@code Scene}.
 *
 * <p>May use the other parts of {@code torture}, the shared clusters, and the client of the admin
 * port. Never the command.
 */
package io.synod.tools.torture.fault;
