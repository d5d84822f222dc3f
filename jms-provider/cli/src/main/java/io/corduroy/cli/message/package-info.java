/**
 * {@code corduroy message} and {@code corduroy stream read}.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.cli.message;

import org.jspecify.annotations.NullMarked;
