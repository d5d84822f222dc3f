/**
 * The state of each undecided transaction and XA branch.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.state.transaction;

import org.jspecify.annotations.NullMarked;
