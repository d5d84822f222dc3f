/**
 * A node among others: links between them, a replica of each partition, and whose turn it is to lead.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.server.cluster;

import org.jspecify.annotations.NullMarked;
