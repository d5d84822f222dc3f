/**
 * Metrics, health checks, the management API and the console over HTTP. The Java classes are internal.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.http;

import org.jspecify.annotations.NullMarked;
