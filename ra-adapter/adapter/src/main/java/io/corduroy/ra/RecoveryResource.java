package io.corduroy.ra;

import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import java.util.function.Supplier;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The resource with which a transaction manager recovers prepared branches. It connects on first use and after a
 * failure, because the broker may start later than the server. Thread-safe.
 */
final class RecoveryResource extends ForwardingResource {

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryResource.class);

    private final Supplier<XAConnectionFactory> factory;
    private @Nullable XAConnection connection; // guarded by this
    private @Nullable XAResource resource; // guarded by this
    private boolean closed; // guarded by this

    RecoveryResource(Supplier<XAConnectionFactory> factory) {
        this.factory = factory;
    }

    private synchronized XAResource connected() throws XAException {
        XAResource present = resource;
        if (present != null) {
            return present;
        }
        if (closed) {
            throw unreachable("the resource adapter is stopped", null);
        }
        try {
            XAConnection made = factory.get().createXAConnection();
            connection = made;
            made.setExceptionListener(why -> disconnect());
            XAResource its = made.createXASession().getXAResource();
            resource = its;
            return its;
        } catch (JMSException e) {
            disconnect();
            throw unreachable(
                    "cannot connect to the broker for XA recovery; the next recovery scan retries: " + e.getMessage(),
                    e);
        }
    }

    private static XAException unreachable(String why, @Nullable Throwable cause) {
        XAException failure = new XAException(why);
        failure.errorCode = XAException.XAER_RMFAIL;
        failure.initCause(cause);
        return failure;
    }

    @Override
    protected <T> T ask(Question<T> question) throws XAException {
        try {
            return question.ask(connected());
        } catch (XAException e) {
            if (e.errorCode == XAException.XAER_RMFAIL) {
                disconnect();
            }
            throw e;
        }
    }

    private void disconnect() {
        XAConnection former;
        synchronized (this) {
            former = connection;
            connection = null;
            resource = null;
        }
        if (former != null) {
            try {
                former.close();
            } catch (JMSException e) {
                LOG.debug("could not close the XA recovery connection", e);
            }
        }
    }

    void close() {
        synchronized (this) {
            closed = true;
        }
        disconnect();
    }
}
