/**
 * Evaluates selectors on stored messages, within a budget of work.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.state.selector;

import org.jspecify.annotations.NullMarked;
