/**
 * {@code corduroy user}.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.cli.user;

import org.jspecify.annotations.NullMarked;
