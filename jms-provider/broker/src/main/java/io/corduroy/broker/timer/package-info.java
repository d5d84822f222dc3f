/** Internal: delivery delays, redelivery, expiry and retention. */
@NullMarked
package io.corduroy.broker.timer;

import org.jspecify.annotations.NullMarked;
