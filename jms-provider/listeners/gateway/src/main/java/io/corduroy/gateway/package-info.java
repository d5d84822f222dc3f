/**
 * Runs a client engine for each connection of another messaging protocol.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.gateway;

import org.jspecify.annotations.NullMarked;
