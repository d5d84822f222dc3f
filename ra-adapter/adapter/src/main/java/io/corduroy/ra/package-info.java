/**
 * The resource adapter as an application server configures, starts and recovers it (Jakarta Connectors 2.1).
 *
 * <p>Internal; only the classes that deployments and JMX name are supported.
 */
@NullMarked
package io.corduroy.ra;

import org.jspecify.annotations.NullMarked;
