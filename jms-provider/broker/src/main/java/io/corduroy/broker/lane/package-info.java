/**
 * Lanes: the ordered messages of a destination and each subscription's progress, without an object per message. A
 * <em>chunk</em> here is a block of lane entries, and a <em>page</em> is a chunk stored in a checkpoint. Only the
 * partition's thread uses these classes, except for frozen copies and images.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.lane;

import org.jspecify.annotations.NullMarked;
