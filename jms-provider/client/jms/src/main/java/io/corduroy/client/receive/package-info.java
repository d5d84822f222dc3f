/** Internal: buffers and decodes deliveries, and serializes listener calls. */
@NullMarked
package io.corduroy.client.receive;

import org.jspecify.annotations.NullMarked;
