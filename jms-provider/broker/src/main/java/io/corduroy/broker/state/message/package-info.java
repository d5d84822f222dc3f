/**
 * Changes where stored messages are: adds them to lanes, delays, moves and retains them, and counts the live records.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.state.message;

import org.jspecify.annotations.NullMarked;
