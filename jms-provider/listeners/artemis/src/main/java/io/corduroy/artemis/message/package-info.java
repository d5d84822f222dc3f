/**
 * Converts messages, names and selectors between Core and the gateway.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.artemis.message;

import org.jspecify.annotations.NullMarked;
