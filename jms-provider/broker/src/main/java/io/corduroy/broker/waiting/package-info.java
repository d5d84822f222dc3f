/**
 * Remembers whom a subscription's messages are for, so that consumers with selectors or groups do not each read all of them.
 * {@link io.corduroy.broker.waiting.WaitingLists} is the way in. See {@code dispatch.md} in this module.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.waiting;

import org.jspecify.annotations.NullMarked;
