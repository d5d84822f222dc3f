/**
 * The port to a disk: one directory of files that are written at positions and forced, and its twin on a real file system.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.log.storage;

import org.jspecify.annotations.NullMarked;
