/** Internal: the leader's transient state for one client. Confined to the partition's thread. */
@NullMarked
package io.corduroy.broker.attachment;

import org.jspecify.annotations.NullMarked;
