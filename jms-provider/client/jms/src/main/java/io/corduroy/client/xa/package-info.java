/** Internal: XA connections, sessions and transaction branches. */
@NullMarked
package io.corduroy.client.xa;

import org.jspecify.annotations.NullMarked;
