/** Internal: the leader's part of rewind, fork and trace. Runs on the partition's thread. */
@NullMarked
package io.corduroy.broker.replay;

import org.jspecify.annotations.NullMarked;
