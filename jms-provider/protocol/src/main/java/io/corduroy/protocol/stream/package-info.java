/** Streams: offsets, start positions and the packed form of the messages that a read returns. Internal. */
@NullMarked
package io.corduroy.protocol.stream;

import org.jspecify.annotations.NullMarked;
