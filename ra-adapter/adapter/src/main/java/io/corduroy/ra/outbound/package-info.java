/**
 * What applications get from a look-up or by injection: connections whose sessions are the server's, pooled and in its transactions.
 *
 * <p>Internal; only the classes that deployments and JMX name are supported.
 */
@NullMarked
package io.corduroy.ra.outbound;

import org.jspecify.annotations.NullMarked;
