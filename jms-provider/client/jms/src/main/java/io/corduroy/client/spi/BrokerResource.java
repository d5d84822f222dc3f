package io.corduroy.client.spi;

import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * An XAResource that can identify its broker. All resources of one broker are the same resource manager, and
 * {@code isSameRM} must be symmetric: otherwise a transaction manager takes a prepared branch for new in every recovery
 * scan and never completes it.
 */
public interface BrokerResource extends XAResource {

    /**
     * Returns the identity of the broker or cluster, the same on every connection.
     *
     * @throws XAException XAER_RMFAIL if the broker is unreachable
     */
    long brokerIdentity() throws XAException;

    @Override
    default boolean isSameRM(@Nullable XAResource other) throws XAException {
        return other == this || (other instanceof BrokerResource that && brokerIdentity() == that.brokerIdentity());
    }
}
