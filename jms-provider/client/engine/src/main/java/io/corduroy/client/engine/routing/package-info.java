/** Internal: interprets destination names in the syntax of ActiveMQ Classic and Artemis, for the JMS client and the gateway. */
@NullMarked
package io.corduroy.client.engine.routing;

import org.jspecify.annotations.NullMarked;
