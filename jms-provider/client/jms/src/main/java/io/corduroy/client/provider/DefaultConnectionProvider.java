package io.corduroy.client.provider;

import io.corduroy.client.context.CorduroyContext;
import io.corduroy.client.session.ConnectionSetup;
import io.corduroy.client.session.CorduroyConnection;
import io.corduroy.client.session.CorduroySession;
import io.corduroy.client.spi.ConnectionProvider;
import io.corduroy.client.spi.ConnectionRequest;
import io.corduroy.client.xa.CorduroyXAConnection;
import io.corduroy.client.xa.CorduroyXAContext;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XAJMSContext;
import java.util.concurrent.atomic.AtomicInteger;

/** Assembles connections and contexts. The connection factories load this class by name. */
public final class DefaultConnectionProvider implements ConnectionProvider {

    @Override
    public Connection connect(ConnectionRequest request) throws JMSException {
        return ConnectionSetup.open(CorduroyConnection::new, request);
    }

    @Override
    public XAConnection connectXA(ConnectionRequest request) throws JMSException {
        return ConnectionSetup.open(CorduroyXAConnection::new, request);
    }

    @Override
    public JMSContext createContext(ConnectionRequest request, int sessionMode) throws JMSException {
        CorduroyContext.requireMode(sessionMode);
        return CorduroyContext.first(ConnectionSetup.open(CorduroyConnection::new, request), sessionMode);
    }

    @Override
    public XAJMSContext createXAContext(ConnectionRequest request) throws JMSException {
        return CorduroyXAContext.first(ConnectionSetup.open(CorduroyXAConnection::new, request));
    }

    @Override
    public JMSContext contextOver(XAConnection connection, Session session) {
        if (connection instanceof CorduroyXAConnection ours
                && session instanceof CorduroySession its
                && its.isOf(ours)) {
            return new CorduroyContext(ours, new AtomicInteger(1), its.mode(), its);
        }
        throw new IllegalArgumentException("expected a Corduroy XA connection and one of its sessions: " + session);
    }
}
