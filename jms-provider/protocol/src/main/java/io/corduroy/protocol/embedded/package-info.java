/** The service through which a client starts a node in its own process. Internal; not a supported API. */
@NullMarked
package io.corduroy.protocol.embedded;

import org.jspecify.annotations.NullMarked;
