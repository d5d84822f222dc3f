/** The gateway and its OpenWire adapter on a simulated loop, with clients that imitate that of ActiveMQ Classic. */
@NullMarked
package io.corduroy.simulation.gateway;

import org.jspecify.annotations.NullMarked;
