/**
 * Assembles a node: opens its logs, recovers its partitions, accepts clients and shuts down.
 *
 * <p>Internal; only {@code ControlledBroker} is supported.
 */
@NullMarked
package io.corduroy.server;

import org.jspecify.annotations.NullMarked;
