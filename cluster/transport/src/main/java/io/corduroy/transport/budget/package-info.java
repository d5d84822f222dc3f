/**
 * Limits the memory that the links of a node hold in their buffers.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.transport.budget;

import org.jspecify.annotations.NullMarked;
