/**
 * {@code corduroy mirror}.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.cli.mirror;

import org.jspecify.annotations.NullMarked;
