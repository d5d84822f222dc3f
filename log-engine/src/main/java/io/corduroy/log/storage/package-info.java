/**
 * The disk interface, a directory of random-access files, with file system and in-memory implementations.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.log.storage;

import org.jspecify.annotations.NullMarked;
