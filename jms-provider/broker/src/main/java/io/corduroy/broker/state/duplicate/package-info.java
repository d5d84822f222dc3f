/**
 * Remembers the latest duplicate IDs of each destination.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.state.duplicate;

import org.jspecify.annotations.NullMarked;
