/** Internal: the leader's part of rewind, fork and trace. */
@NullMarked
package io.corduroy.broker.replay;

import org.jspecify.annotations.NullMarked;
