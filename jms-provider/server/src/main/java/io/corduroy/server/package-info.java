/**
 * One node as a process runs it: opens its logs, recovers its partitions, lets clients in, and ends cleanly.
 *
 * <p>Internal; only {@code ControlledBroker} is supported.
 */
@NullMarked
package io.corduroy.server;

import org.jspecify.annotations.NullMarked;
