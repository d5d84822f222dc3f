/**
 * Values that client and broker exchange: identities, error codes, limits and the metadata image.
 *
 * <p>Internal; only {@code AdminVerb} is supported.
 */
@NullMarked
package io.corduroy.protocol;

import org.jspecify.annotations.NullMarked;
