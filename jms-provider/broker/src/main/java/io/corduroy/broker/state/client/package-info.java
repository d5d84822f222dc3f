/**
 * The state of each attached client, and the sequences that its producers have stored.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.state.client;

import org.jspecify.annotations.NullMarked;
