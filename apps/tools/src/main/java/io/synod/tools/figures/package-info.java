/** The command {@code figures}: repeats the measurements of "Deconstructing Paxos". */
package io.synod.tools.figures;
