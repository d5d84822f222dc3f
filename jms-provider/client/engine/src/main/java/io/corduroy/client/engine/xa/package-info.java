/** Internal: completes and recovers XA transaction branches, for the JMS client and the gateway. */
@NullMarked
package io.corduroy.client.engine.xa;

import org.jspecify.annotations.NullMarked;
