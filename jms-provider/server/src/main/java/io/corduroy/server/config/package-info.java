/**
 * A node's configuration: each setting is declared once with its range, default and description, and read from YAML,
 * the environment and the command line.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.server.config;

import org.jspecify.annotations.NullMarked;
