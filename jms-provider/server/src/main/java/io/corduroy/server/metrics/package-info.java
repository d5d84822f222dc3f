/**
 * A node's metrics, declared once and published as MBeans, to a Micrometer registry and as text over HTTP.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.server.metrics;

import org.jspecify.annotations.NullMarked;
