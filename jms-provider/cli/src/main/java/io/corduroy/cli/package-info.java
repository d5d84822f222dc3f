/**
 * The {@code corduroy} command: starts a server, administers one, moves messages and looks into logs.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.cli;

import org.jspecify.annotations.NullMarked;
