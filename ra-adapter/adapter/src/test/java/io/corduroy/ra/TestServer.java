package io.corduroy.ra;

import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.ConnectionEvent;
import jakarta.resource.spi.ConnectionEventListener;
import jakarta.resource.spi.ConnectionManager;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.DissociatableManagedConnection;
import jakarta.resource.spi.LazyAssociatableConnectionManager;
import jakarta.resource.spi.LazyEnlistableConnectionManager;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionFactory;
import jakarta.resource.spi.XATerminator;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.resource.spi.work.ExecutionContext;
import jakarta.resource.spi.work.Work;
import jakarta.resource.spi.work.WorkContext;
import jakarta.resource.spi.work.WorkListener;
import jakarta.resource.spi.work.WorkManager;
import jakarta.resource.spi.work.WorkRejectedException;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/** As much of an application server as a resource adapter sees. */
final class TestServer implements BootstrapContext, WorkManager, AutoCloseable {
    private static final AtomicInteger LAST_XID = new AtomicInteger();

    private final ThreadPoolExecutor threads =
            new ThreadPoolExecutor(16, 16, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());

    /** WildFly keeps them, ended or not, and with each the class loader of who asked for it. */
    private final List<Timer> timers = new CopyOnWriteArrayList<>();

    /** Its threads have in their hands what they did last, and the class loader of who asked for it: here all of it. */
    final List<Object> kept = new CopyOnWriteArrayList<>();

    /** So often it will have no thread. */
    final AtomicInteger refusals = new AtomicInteger();

    volatile boolean refusesWithError;

    /** Delays the tasks of its timers, as setting the wall clock back does. */
    volatile long clockSetBackMs;

    volatile @Nullable TransactionSynchronizationRegistry registry;

    /** Starts its threads early, because they would retain the class loader of the thread that starts them. */
    TestServer() {
        threads.prestartAllCoreThreads();
    }

    /** A transaction of the server. */
    record TestXid(int number) implements Xid {
        static TestXid next() {
            return new TestXid(LAST_XID.incrementAndGet());
        }

        @Override
        public int getFormatId() {
            return 42;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return ("transaction " + number).getBytes(java.nio.charset.StandardCharsets.UTF_8);
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }

    // A pool

    /** Managed connections that are not used now. */
    final Set<ManagedConnection> idle = new HashSet<>();

    /** What a server does for a look-up of a connection factory and its use, without a transaction. */
    @SuppressWarnings("serial")
    class Pool implements ConnectionManager {
        @Override
        public Object allocateConnection(ManagedConnectionFactory factory, ConnectionRequestInfo request)
                throws jakarta.resource.ResourceException {
            return take(factory, request).getConnection(null, request);
        }

        final ManagedConnection take(ManagedConnectionFactory factory, ConnectionRequestInfo request)
                throws jakarta.resource.ResourceException {
            ManagedConnection found = factory.matchManagedConnections(idle, null, request);
            if (found == null) {
                found = factory.createManagedConnection(null, request);
                found.addConnectionEventListener(new Returning());
            }
            idle.remove(found);
            return found;
        }
    }

    /** Does only when it is asked what others do at once (Jakarta Connectors 2.1, 7.16). */
    @SuppressWarnings("serial")
    final class LazyPool extends Pool implements LazyEnlistableConnectionManager, LazyAssociatableConnectionManager {
        /** What takes part in the transaction of the caller. */
        final List<ManagedConnection> enlisted = new ArrayList<>();
        /** Closed while they had no managed connection. */
        final List<Object> closedHandles = new ArrayList<>();

        private @Nullable Xid transaction;

        void begin() {
            transaction = TestXid.next();
            enlisted.clear();
        }

        void end(boolean commit) throws Exception {
            for (ManagedConnection each : enlisted) {
                each.getXAResource().end(transaction, XAResource.TMSUCCESS);
            }
            if (!enlisted.isEmpty()) {
                XAResource one = enlisted.get(0).getXAResource();
                if (commit) {
                    one.commit(transaction, true);
                } else {
                    one.rollback(transaction);
                }
            }
            transaction = null;
        }

        @Override
        public void lazyEnlist(ManagedConnection connection) throws jakarta.resource.ResourceException {
            if (transaction != null) {
                try {
                    connection
                            .getXAResource()
                            .start(transaction, enlisted.isEmpty() ? XAResource.TMNOFLAGS : XAResource.TMJOIN);
                } catch (XAException e) {
                    throw new jakarta.resource.ResourceException(e);
                }
                enlisted.add(connection);
            }
        }

        /** Takes a managed connection away from who has it, for others. */
        void takeBack(ManagedConnection connection) throws jakarta.resource.ResourceException {
            ((DissociatableManagedConnection) connection).dissociateConnections();
            connection.cleanup();
            idle.add(connection);
        }

        @Override
        public void associateConnection(Object handle, ManagedConnectionFactory factory, ConnectionRequestInfo request)
                throws jakarta.resource.ResourceException {
            take(factory, request).associateConnection(handle);
        }

        @Override
        public void inactiveConnectionClosed(Object handle, ManagedConnectionFactory factory) {
            closedHandles.add(handle);
        }
    }

    private final class Returning implements ConnectionEventListener {
        @Override
        public void connectionClosed(ConnectionEvent event) {
            ManagedConnection back = (ManagedConnection) event.getSource();
            try {
                back.cleanup();
            } catch (jakarta.resource.ResourceException e) {
                throw new IllegalStateException(e);
            }
            idle.add(back);
        }

        @Override
        public void localTransactionStarted(ConnectionEvent event) {}

        @Override
        public void localTransactionCommitted(ConnectionEvent event) {}

        @Override
        public void localTransactionRolledback(ConnectionEvent event) {}

        @Override
        public void connectionErrorOccurred(ConnectionEvent event) {}
    }

    // Beans

    /** What a server does about the transaction of a bean that throws. */
    enum OnFailure {
        ROLLS_BACK,
        /** As WildFly while it undeploys the bean. */
        COMMITS,
        HAS_BEGUN_NONE
    }

    /**
     * A message-driven bean with a transaction around each message, which is rolled back if it throws.
     *
     * @param transacted whether it wants that
     * @param onFailure what becomes of the transaction if it throws
     * @param released has a permit for each of its endpoints that was released
     * @param timesOut asked for each transaction: whether it times out before the bean is called
     * @param otherBranches completes the rest of each transaction, after the broker's branch
     */
    record Bean(
            boolean transacted,
            Consumer<Message> body,
            OnFailure onFailure,
            Semaphore released,
            BooleanSupplier timesOut,
            Runnable otherBranches)
            implements MessageEndpointFactory {
        Bean(boolean transacted, Consumer<Message> body) {
            this(transacted, body, OnFailure.ROLLS_BACK, new Semaphore(0), () -> false, () -> {});
        }

        Bean on(OnFailure server) {
            return new Bean(transacted, body, server, released, timesOut, otherBranches);
        }

        Bean timingOut(BooleanSupplier when) {
            return new Bean(transacted, body, onFailure, released, when, otherBranches);
        }

        Bean thenCompleting(Runnable branches) {
            return new Bean(transacted, body, onFailure, released, timesOut, branches);
        }

        @Override
        public MessageEndpoint createEndpoint(@Nullable XAResource resource) {
            return new Endpoint(this, resource);
        }

        @Override
        public MessageEndpoint createEndpoint(@Nullable XAResource resource, long timeout) {
            return createEndpoint(resource);
        }

        @Override
        public boolean isDeliveryTransacted(Method method) {
            return transacted;
        }

        @Override
        public String getActivationName() {
            return "bean";
        }

        @Override
        public Class<?> getEndpointClass() {
            return MessageListener.class;
        }
    }

    private static final class Endpoint implements MessageEndpoint, MessageListener {
        private final Bean bean;
        private final @Nullable XAResource resource;
        private @Nullable Xid xid;
        private boolean failed;

        Endpoint(Bean bean, @Nullable XAResource resource) {
            this.bean = bean;
            this.resource = resource;
        }

        @Override
        public void beforeDelivery(Method method) throws jakarta.resource.ResourceException {
            failed = false;
            if (resource != null && bean.onFailure != OnFailure.HAS_BEGUN_NONE) {
                xid = TestXid.next();
                try {
                    resource.setTransactionTimeout(300);
                    resource.start(xid, XAResource.TMNOFLAGS);
                    if (bean.timesOut.getAsBoolean()) {
                        timeOut(resource, xid);
                        xid = null;
                    }
                } catch (XAException e) {
                    throw new jakarta.resource.ResourceException(e);
                }
            }
        }

        private static void timeOut(XAResource resource, Xid xid) {
            CompletableFuture.runAsync(
                            () -> {
                                try {
                                    resource.end(xid, XAResource.TMFAIL);
                                    resource.rollback(xid);
                                } catch (XAException e) {
                                    throw new AssertionError(e);
                                }
                            },
                            task -> new Thread(task, "reaper").start())
                    .join();
        }

        @Override
        public void onMessage(Message message) {
            try {
                bean.body.accept(message);
            } catch (RuntimeException e) {
                failed = bean.onFailure == OnFailure.ROLLS_BACK;
                throw e;
            }
        }

        @Override
        public void afterDelivery() throws jakarta.resource.ResourceException {
            if (resource == null || xid == null) {
                return;
            }
            try {
                resource.end(xid, XAResource.TMSUCCESS);
                if (failed) {
                    resource.rollback(xid);
                } else {
                    resource.commit(xid, true);
                }
                bean.otherBranches.run();
            } catch (XAException e) {
                throw new jakarta.resource.ResourceException(e);
            }
        }

        @Override
        public void release() {
            bean.released.release();
        }
    }

    // Threads

    @Override
    public WorkManager getWorkManager() {
        return this;
    }

    @Override
    public @Nullable XATerminator getXATerminator() {
        return null;
    }

    @Override
    public Timer createTimer() {
        Timer timer = new Timer(true) {
            @Override
            public void schedule(TimerTask task, long delayMs) {
                super.schedule(task, delayMs + clockSetBackMs);
            }
        };
        timers.add(timer);
        return timer;
    }

    @Override
    public boolean isContextSupported(Class<? extends WorkContext> type) {
        return false;
    }

    @Override
    public @Nullable TransactionSynchronizationRegistry getTransactionSynchronizationRegistry() {
        return registry;
    }

    @Override
    public void doWork(Work work) {
        work.run();
    }

    @Override
    public void doWork(Work work, long timeout, ExecutionContext context, WorkListener listener) {
        work.run();
    }

    @Override
    public long startWork(Work work) {
        threads.execute(work);
        return 0;
    }

    @Override
    public long startWork(Work work, long timeout, ExecutionContext context, WorkListener listener) {
        return startWork(work);
    }

    @Override
    public void scheduleWork(Work work) throws WorkRejectedException {
        if (refusals.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            if (refusesWithError) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            throw new WorkRejectedException("no thread is free");
        }
        kept.add(work);
        kept.add(Thread.currentThread().getContextClassLoader());
        threads.execute(work);
    }

    @Override
    public void scheduleWork(Work work, long timeout, ExecutionContext context, WorkListener listener) {
        threads.execute(work);
    }

    @Override
    public void close() {
        threads.shutdown();
    }

    /** After {@link #close}: waits for work that is under way, such as a bean's connect. */
    boolean awaitIdle() throws InterruptedException {
        return threads.awaitTermination(60, TimeUnit.SECONDS);
    }
}
