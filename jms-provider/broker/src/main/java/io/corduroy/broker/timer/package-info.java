/** Internal: delivery delays, redelivery, expiry, retention and deferred selectors. Runs on the partition's thread. */
@NullMarked
package io.corduroy.broker.timer;

import org.jspecify.annotations.NullMarked;
