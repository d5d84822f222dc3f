/** ActiveMQ Classic's {@code failover:} client under lost connections. */
@NullMarked
package io.corduroy.faults.openwire;

import org.jspecify.annotations.NullMarked;
