/**
 * A simulated disk that loses unsynced writes, tears pages, fills up and fails on request.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.log.sim;

import org.jspecify.annotations.NullMarked;
