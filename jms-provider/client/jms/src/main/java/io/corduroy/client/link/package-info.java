/** Internal: connects to brokers and runs the client engine on an event loop. */
@NullMarked
package io.corduroy.client.link;

import org.jspecify.annotations.NullMarked;
