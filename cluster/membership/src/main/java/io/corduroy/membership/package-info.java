/**
 * Which nodes are there, oldest first: JGroups finds them, notices who is gone, and joins what was apart.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.membership;

import org.jspecify.annotations.NullMarked;
