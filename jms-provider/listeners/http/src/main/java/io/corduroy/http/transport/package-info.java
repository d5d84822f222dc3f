/** HTTP/1.1 on Netty, reduced to a function from request to response. Internal. */
@NullMarked
package io.corduroy.http.transport;

import org.jspecify.annotations.NullMarked;
