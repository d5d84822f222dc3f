/**
 * The settings of destinations, and the log partitions that they are placed on.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.protocol.destination;

import org.jspecify.annotations.NullMarked;
