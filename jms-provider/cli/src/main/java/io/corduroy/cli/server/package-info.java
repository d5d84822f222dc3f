/**
 * {@code corduroy server}: runs a node, and changes the directory of a stopped one.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.cli.server;

import org.jspecify.annotations.NullMarked;
