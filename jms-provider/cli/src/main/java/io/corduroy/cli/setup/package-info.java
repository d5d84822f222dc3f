/** Writes the files of a secure cluster: {@code corduroy cluster init}. */
@NullMarked
package io.corduroy.cli.setup;

import org.jspecify.annotations.NullMarked;
