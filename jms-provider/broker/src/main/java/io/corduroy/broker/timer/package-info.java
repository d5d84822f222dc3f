/** Internal: delivery delays, redelivery, expiry, retention and the deferred evaluation of selectors. */
@NullMarked
package io.corduroy.broker.timer;

import org.jspecify.annotations.NullMarked;
