/**
 * What all commands are built from: base classes, shared options and the converters of arguments.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.cli.command;

import org.jspecify.annotations.NullMarked;
