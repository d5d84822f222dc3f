/**
 * Discovery and failure detection with JGroups. Reports the live nodes, oldest first, and merges split views.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.membership;

import org.jspecify.annotations.NullMarked;
