/**
 * The connection factories that applications look up or inject. The server pools their sessions and enlists them in its
 * transactions.
 *
 * <p>Internal; only the classes that deployments and JMX name are supported.
 */
@NullMarked
package io.corduroy.ra.outbound;

import org.jspecify.annotations.NullMarked;
