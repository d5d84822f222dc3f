/**
 * Collections that the JDK lacks: maps with primitive keys, and a queue in which users take turns.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.collection;

import org.jspecify.annotations.NullMarked;
