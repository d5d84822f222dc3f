/** Internal. TLS options, and the contexts that are made from key stores, PEM files and pinned certificates. */
@NullMarked
package io.corduroy.transport.tls;

import org.jspecify.annotations.NullMarked;
