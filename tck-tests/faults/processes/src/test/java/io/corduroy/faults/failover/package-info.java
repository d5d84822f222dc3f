/** The failover clients of ActiveMQ Classic and Artemis under node kills. */
@NullMarked
package io.corduroy.faults.failover;

import org.jspecify.annotations.NullMarked;
