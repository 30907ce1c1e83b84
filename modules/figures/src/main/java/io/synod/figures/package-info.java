/**
 * The algorithms of the papers as small classes, to be read next to the paper. Nothing in
 * production uses them. Their tests check the properties that the papers state for all orders of
 * messages in small configurations; PCon is checked in all states of its small model, and so are
 * the production acceptor and proposer.
 *
 * <p>Figures of "Deconstructing Paxos" (Boichat, Dutta, Frølund, Guerraoui):
 *
 * <table>
 * <caption>From the figure to the classes</caption>
 * <tr><th>figure</th><th>class</th><th>in production</th></tr>
 * <tr><td>5 register, crash-stop</td><td>{@link io.synod.figures.Figure05Register}</td>
 *     <td>PaxosAcceptor, QuorumRegister</td></tr>
 * <tr><td>6 consensus</td><td>{@link io.synod.figures.Figure06Consensus}</td>
 *     <td>Proposer (classic)</td></tr>
 * <tr><td>7 leader election</td><td>{@link io.synod.figures.Figure07LeaderElection}</td>
 *     <td>LowestIdPlugin</td></tr>
 * <tr><td>9 total order broadcast</td>
 *     <td>{@link io.synod.figures.Figure09TotalOrderBroadcast}</td>
 *     <td>PipelinedBroadcast, Learner, CatchUpClient</td></tr>
 * <tr><td>11 retransmission</td><td>{@link io.synod.figures.Figure11Retransmission}</td>
 *     <td>Retransmission, AcceptorProgress</td></tr>
 * <tr><td>12 register, crash-recovery</td>
 *     <td>{@link io.synod.figures.Figure12RegisterWithStableStorage}</td>
 *     <td>PaxosAcceptor (stable)</td></tr>
 * <tr><td>13 the same as 9 with stable storage</td>
 *     <td>{@link io.synod.figures.Figure13PaxosWithStableStorage}</td>
 *     <td>Learner with forced-delivery</td></tr>
 * <tr><td>15 winter: register without stable storage</td>
 *     <td>{@link io.synod.figures.Figure15RegisterWithoutStableStorage}</td>
 *     <td>DisklessQuorums, RecoveredProcesses</td></tr>
 * <tr><td>16 the same as 9 without stable storage</td>
 *     <td>{@link
 *     io.synod.figures.Figure16PaxosWithoutStableStorage}</td><td>CatchUpClient</td></tr>
 * <tr><td>17 spring: leader election with unstable processes</td>
 *     <td>{@link io.synod.figures.Figure17LeaderElectionWithUnstableProcesses}</td>
 *     <td>UnstableProcessesPlugin</td></tr>
 * <tr><td>18 summer: register on disks</td>
 *     <td>{@link io.synod.figures.Figure18RegisterOnDisks}</td><td>PassiveAcceptorProxy,
 *     DiskStore</td></tr>
 * <tr><td>20 fall: fast register</td><td>{@link io.synod.figures.Figure20FastRegister}</td>
 *     <td>Phase2</td></tr>
 * <tr><td>21 fall: fast consensus</td><td>{@link io.synod.figures.Figure21FastConsensus}</td>
 *     <td>Proposer (fast)</td></tr>
 * <tr><td>28 failure detector Ω</td><td>{@link io.synod.figures.Figure28FailureDetector}</td>
 *     <td>OmegaElection</td></tr>
 * </table>
 *
 * <p>The other figures show examples and measurements, except 10 and 22: 10 shows changes that are
 * in 12 and 13, and 22 is 13 with the fast consensus of 21.
 *
 * <p>"PCon" (Lamport): {@link io.synod.figures.PCon}, its invariants {@link
 * io.synod.figures.PConInvariants} and its constants {@link io.synod.figures.PConModel}. It refines
 * {@code Voting}.
 *
 * <p>Lynch's slides, class 23, tested in seeded schedules: {@link
 * io.synod.figures.SingleCopyVariable}, {@link io.synod.figures.LockedCopiesRegister}, {@link
 * io.synod.figures.SharedVariableBroadcast} and {@code CentralizedBallots}.
 *
 * <p>Lampson's handout 18: {@code SimpleConsensus}, {@code PollingProposer} and {@code
 * RedoLogReplica}. Bezerra's slides: {@code PreliminarySynod}.
 *
 * <p>May use the JDK only.
 */
@Internal
package io.synod.figures;

import io.synod.api.Internal;
