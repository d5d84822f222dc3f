/**
 * The {@code corduroy} command: starts and administers servers, moves messages and inspects logs.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.cli;

import org.jspecify.annotations.NullMarked;
