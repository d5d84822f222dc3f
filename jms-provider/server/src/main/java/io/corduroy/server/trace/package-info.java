/** Internal: logs the frames that clients and the server exchange, without bodies or credentials. */
@NullMarked
package io.corduroy.server.trace;

import org.jspecify.annotations.NullMarked;
