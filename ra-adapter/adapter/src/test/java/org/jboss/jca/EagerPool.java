package org.jboss.jca;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionEvent;
import jakarta.resource.spi.ConnectionEventListener;
import jakarta.resource.spi.ConnectionManager;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionFactory;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/** A pool that, like WildFly's and TomEE's, enlists a connection only when it allocates it. The adapter knows it by its package. */
@SuppressWarnings("serial")
public final class EagerPool implements ConnectionManager {
    /** The handles that have not been reported as closed. */
    public final List<Object> handles = new ArrayList<>();

    private final List<ManagedConnection> all = new ArrayList<>();
    private final List<XAResource> enlisted = new ArrayList<>();
    private final List<Synchronization> synchronizations = new ArrayList<>();
    private @Nullable Xid transaction;
    private boolean timedOut;
    /** Otherwise it behaves like WildFly. */
    public boolean isTomee;

    @Override
    public Object allocateConnection(ManagedConnectionFactory factory, ConnectionRequestInfo request)
            throws ResourceException {
        if (timedOut && transaction != null) {
            throw new ResourceException("the transaction is not active");
        }
        Xid own = transaction;
        ManagedConnection connection = factory.createManagedConnection(null, request);
        all.add(connection);
        // TomEE loses a connection that is closed in another transaction.
        connection.addConnectionEventListener(proxy(
                ConnectionEventListener.class,
                (proxy, method, arguments) -> (!isTomee || transaction == null || transaction.equals(own))
                        && handles.remove(((ConnectionEvent) arguments[0]).getConnectionHandle())));
        if (transaction != null) {
            try {
                connection
                        .getXAResource()
                        .start(transaction, enlisted.isEmpty() ? XAResource.TMNOFLAGS : XAResource.TMJOIN);
            } catch (XAException e) {
                throw new ResourceException(e);
            }
            enlisted.add(connection.getXAResource());
        }
        Object handle = connection.getConnection(null, request);
        handles.add(handle);
        return handle;
    }

    private interface Registry extends TransactionSynchronizationRegistry, TransactionManager {}

    /** Sets the transaction aside, and returns the action that makes it the caller's again. */
    public Runnable suspend() {
        Xid xid = transaction;
        List<XAResource> resources = List.copyOf(enlisted);
        List<Synchronization> callbacks = List.copyOf(synchronizations);
        transaction = null;
        enlisted.clear();
        synchronizations.clear();
        return () -> {
            transaction = xid;
            enlisted.addAll(resources);
            synchronizations.addAll(callbacks);
        };
    }

    /** Rolls back on another thread. The caller stays in the transaction until {@link #end}. */
    public void timeOut() {
        Xid xid = transaction;
        CompletableFuture.runAsync(() -> end(false), task -> new Thread(task).start())
                .join();
        transaction = xid;
        timedOut = true;
    }

    public TransactionSynchronizationRegistry registry() {
        Class<? extends TransactionSynchronizationRegistry> type =
                isTomee ? Registry.class : TransactionSynchronizationRegistry.class;
        return proxy(type, (proxy, method, arguments) -> switch (method.getName()) {
            case "getTransactionKey" -> transaction;
            case "getTransactionStatus" ->
                transaction == null
                        ? Status.STATUS_NO_TRANSACTION
                        : timedOut ? Status.STATUS_ROLLEDBACK : Status.STATUS_ACTIVE;
            case "suspend" -> {
                Runnable resume = suspend();
                yield proxy(Transaction.class, (suspended, any, none) -> {
                    resume.run();
                    return 0;
                });
            }
            case "resume" -> ((Transaction) arguments[0]).getStatus();
            case "registerInterposedSynchronization" -> synchronizations.add((Synchronization) arguments[0]);
            default -> throw new UnsupportedOperationException(method.getName());
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    public void begin(Xid xid) {
        transaction = xid;
    }

    public void end(boolean commit) {
        timedOut = false;
        try {
            for (XAResource each : enlisted) {
                each.end(transaction, XAResource.TMSUCCESS);
            }
            if (!enlisted.isEmpty() && commit) {
                enlisted.get(0).commit(transaction, true);
            } else if (!enlisted.isEmpty()) {
                enlisted.get(0).rollback(transaction);
            }
        } catch (XAException e) {
            throw new IllegalStateException(e);
        }
        transaction = null;
        enlisted.clear();
        synchronizations.forEach(
                each -> each.afterCompletion(commit ? Status.STATUS_COMMITTED : Status.STATUS_ROLLEDBACK));
        synchronizations.clear();
    }

    public void destroyAll() throws ResourceException {
        for (ManagedConnection each : all) {
            each.destroy();
        }
        all.clear();
        handles.clear();
    }
}
