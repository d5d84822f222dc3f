/**
 * Derives a command, such as {@code corduroy queue create}, from each administrative verb.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.cli.admin;

import org.jspecify.annotations.NullMarked;
