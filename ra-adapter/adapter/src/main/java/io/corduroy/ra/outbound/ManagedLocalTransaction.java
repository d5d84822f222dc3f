package io.corduroy.ra.outbound;

import io.corduroy.client.spi.ContainerSession;
import jakarta.jms.JMSException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.LocalTransaction;
import jakarta.resource.spi.LocalTransactionException;

/** A local transaction that the server demarcates. It uses no XID, because no transaction manager would recover one. */
final class ManagedLocalTransaction implements LocalTransaction {
    private final ContainerSession session;

    ManagedLocalTransaction(ContainerSession session) {
        this.session = session;
    }

    @Override
    public void begin() throws ResourceException {
        try {
            session.beginLocal();
        } catch (JMSException e) {
            throw failure("begin", e);
        }
    }

    @Override
    public void commit() throws ResourceException {
        try {
            session.commitLocal();
        } catch (JMSException e) {
            throw failure("commit", e);
        }
    }

    @Override
    public void rollback() throws ResourceException {
        try {
            session.rollbackLocal();
        } catch (JMSException e) {
            throw failure("roll back", e);
        }
    }

    private static ResourceException failure(String what, JMSException why) {
        return new LocalTransactionException("cannot " + what + " a local transaction: " + why.getMessage(), why);
    }
}
