/**
 * The commands of an operator, for any application. {@code SynodCommand} joins them; {@code cli}
 * has what they share, {@code client} asks an admin port, and {@code application} is all that they
 * know of the program that has the {@code main}.
 *
 * <p>May use its sub-packages. Never the server, the tools or the testkit.
 */
@Internal
package io.synod.commands;

import io.synod.api.Internal;
