/** Internal: flow control, routes and scheduling properties of outgoing messages. */
@NullMarked
package io.corduroy.client.send;

import org.jspecify.annotations.NullMarked;
