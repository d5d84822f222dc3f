/**
 * The client's protocol state machine: requests, credit, transactions and resumption. It has no threads, locks, clock
 * or sockets; one thread at a time uses an engine and its components.
 *
 * <p>A <em>partition</em> is a log partition, and a <em>queue partition</em> is a part of a queue or of a stream.
 * The broker <em>expires</em> a client that does not resume within the grace period.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.client.engine;

import org.jspecify.annotations.NullMarked;
