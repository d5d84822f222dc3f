/**
 * Prints results as tables or JSON, and progress and warnings on standard error.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.cli.output;

import org.jspecify.annotations.NullMarked;
