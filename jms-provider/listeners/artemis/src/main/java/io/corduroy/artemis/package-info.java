/**
 * Translates Core, the protocol of Apache Artemis, into calls of the gateway.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.artemis;

import org.jspecify.annotations.NullMarked;
