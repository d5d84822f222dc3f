/**
 * One partition's replica on one node: elections on nomination, leading, following, the commit position.
 *
 * <p>The rules are Raft's (Ongaro's dissertation, chapters 3, 4 and 6) with one change: no timer of its own makes a replica a candidate; whoever watches the nodes nominates
 * one, with the number of the reign. A wrong nomination costs time and never data, because a reign still needs the promises of a majority. {@link io.corduroy.replication.Rules} has
 * all that safety rests on, {@link io.corduroy.replication.Replica} is the way in.
 *
 * <p>Nothing here has a thread, a clock, a socket or a file: the time is an argument, a log is driven by who owns it, and what is to be sent or saved goes to the
 * {@link io.corduroy.replication.ReplicaOutbox}.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.replication;

import org.jspecify.annotations.NullMarked;
