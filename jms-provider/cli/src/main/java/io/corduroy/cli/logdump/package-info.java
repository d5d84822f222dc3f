/**
 * {@code corduroy log}: prints and verifies the files of a log.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.cli.logdump;

import org.jspecify.annotations.NullMarked;
