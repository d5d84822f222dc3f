/**
 * Configures Logback for the command and the server, including the audit log.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.cli.logging;

import org.jspecify.annotations.NullMarked;
