/**
 * Reads the state of a stopped log, to check a split or to find the messages that a promoted mirror lacks.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.state.offline;

import org.jspecify.annotations.NullMarked;
