/**
 * The files of a data directory besides its logs, and the configuration with which the logs open.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.server.directory;

import org.jspecify.annotations.NullMarked;
