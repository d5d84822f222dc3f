/** Interprets destination names in the syntax of ActiveMQ Classic and Artemis. Internal. */
@NullMarked
package io.corduroy.client.routing;

import org.jspecify.annotations.NullMarked;
