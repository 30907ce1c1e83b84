/**
 * The acceptor, and the options of the slot register. All variants use the same acceptor
 * (Deconstructing Paxos, figures 5 and 12; PCon's Phase1b, Phase1c and Phase2b). They differ in
 * what it persists before it answers.
 */
@Internal
package io.synod.register;

import io.synod.api.Internal;
