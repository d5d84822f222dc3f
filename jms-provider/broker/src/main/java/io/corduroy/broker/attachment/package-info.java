/** Internal: the leader's volatile state for one client. */
@NullMarked
package io.corduroy.broker.attachment;

import org.jspecify.annotations.NullMarked;
