/**
 * Maps with primitive keys, for state that has an entry for each message or client.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.collection;

import org.jspecify.annotations.NullMarked;
