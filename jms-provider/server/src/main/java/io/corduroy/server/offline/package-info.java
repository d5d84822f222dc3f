/**
 * Operations on the data directory of a stopped node.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.server.offline;

import org.jspecify.annotations.NullMarked;
