/**
 * What an operator sees of the resource adapter, and can do with it, by JMX.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.ra.operation;

import org.jspecify.annotations.NullMarked;
