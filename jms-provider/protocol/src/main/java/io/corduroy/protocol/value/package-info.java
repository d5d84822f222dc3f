/**
 * Small values that client and broker exchange, such as identities, ranges of messages and error codes, and their text forms.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.protocol.value;

import org.jspecify.annotations.NullMarked;
