/**
 * The resource adapter's JMX metrics and operations.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.ra.operation;

import org.jspecify.annotations.NullMarked;
