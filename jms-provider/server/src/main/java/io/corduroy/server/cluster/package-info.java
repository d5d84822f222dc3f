/**
 * The cluster side of a node: peer links, partition replicas, leadership changes and repair.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.server.cluster;

import org.jspecify.annotations.NullMarked;
