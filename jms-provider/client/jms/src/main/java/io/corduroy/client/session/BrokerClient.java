package io.corduroy.client.session;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.EngineConfig;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Gap;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.client.engine.SeenHistories;
import io.corduroy.client.engine.routing.NameText;
import io.corduroy.client.link.ClientLoops;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.link.LinkConnector;
import io.corduroy.client.oauth.TokenCache;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.transport.loop.Log;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One client of the broker, with its links. It serves one connection, or several that {@linkplain SharedClients share}
 * it and keep separate sessions and state. It ends with the last of them. Thread-safe.
 */
final class BrokerClient implements ConnectionCore.Observer {
    /** Not per factory: the resource adapter and JNDI make a new one for each connection or look-up. */
    private static final SeenHistories HISTORIES = new SeenHistories(new ConcurrentHashMap<>());

    private static final Log LOG = Log.of(BrokerClient.class);

    private final ClientInstanceId instance;
    private final ConnectionCore core;
    private final AtomicInteger lastConnection = new AtomicInteger();
    private final AtomicInteger lastSession = new AtomicInteger();
    private final AtomicInteger lastConsumer = new AtomicInteger();

    // Guarded by this
    private List<CorduroyConnection> connections = List.of(); // replaced when it changes
    private int userCount = 1;
    private Runnable whenLeft = () -> {};
    private @Nullable Failure failure;

    @SuppressWarnings("this-escape") // no callback comes before it connects
    private BrokerClient(LinkConnector connector, Object factory, EngineConfig config, @Nullable TokenCache tokens) {
        instance = config.instance();
        core = new ConnectionCore(connector, ClientLoops.acquire(), factory, config, tokens, this);
    }

    /** Connects. The caller must {@linkplain #leave leave} the client. */
    static BrokerClient connect(
            LinkConnector connector, Object factory, EngineConfig config, @Nullable TokenCache tokens)
            throws JMSException {
        BrokerClient made = new BrokerClient(connector, factory, config, tokens);
        try {
            made.core.<Nothing>askInterruptibly((engine, completion) -> {
                if (connector.isRemote()) {
                    engine.share(HISTORIES);
                }
                engine.open(System.nanoTime() / 1_000_000, completion);
            });
            return made;
        } catch (JMSException e) {
            made.end(Long.MAX_VALUE);
            throw e;
        }
    }

    /** Adds a user, which must leave later; returns false if the client has ended or failed. */
    synchronized boolean join() {
        if (userCount == 0 || failure != null) {
            return false;
        }
        userCount++;
        return true;
    }

    /** Sets an action that runs after the last user has left, before the links close. */
    synchronized void whenLeft(Runnable callback) {
        whenLeft = callback;
    }

    /** Registers a connection for events until it leaves. */
    void add(CorduroyConnection connection) {
        Failure past;
        synchronized (this) {
            List<CorduroyConnection> more = new ArrayList<>(connections);
            more.add(connection);
            connections = List.copyOf(more);
            past = failure;
        }
        if (past != null) {
            connection.onConnectionFailed(past);
        }
    }

    /** Fails all calls and sends Bye, unless another connection uses this client; returns whether it did. */
    boolean shutDownIfUnshared() {
        synchronized (this) {
            if (userCount != 1) {
                return false;
            }
            failure = Failure.closed();
        }
        core.shutDown();
        return true;
    }

    /** Removes a connection. The last one ends the client, which rolls back unprepared work. */
    void leave(CorduroyConnection connection, long timeoutMs) {
        Runnable callback;
        synchronized (this) {
            connections =
                    connections.stream().filter(each -> each != connection).toList();
            userCount--;
            if (userCount > 0) {
                return;
            }
            callback = whenLeft;
        }
        callback.run();
        end(timeoutMs);
    }

    private void end(long timeoutMs) {
        core.close(timeoutMs);
        ClientLoops.release();
    }

    // For connections

    ConnectionCore core() {
        return core;
    }

    /** Unique among all clients. */
    String name() {
        return instance.toString();
    }

    /** The name prefix for a new connection's temporary destinations. */
    String nextTemporaryPrefix() {
        return ClientEngine.temporaryPrefix(instance) + NameText.TEMPORARY_MARK + lastConnection.incrementAndGet()
                + "-";
    }

    int nextSessionId() {
        return lastSession.incrementAndGet();
    }

    int nextConsumerId() {
        return lastConsumer.incrementAndGet();
    }

    // On the loop

    private synchronized List<CorduroyConnection> connections() {
        return connections;
    }

    @Override
    public void onProducerOpened(int sessionId, int partition, ProducerIdentity identity) {
        connections().forEach(each -> each.onProducerOpened(sessionId, partition, identity));
    }

    @Override
    public void onDestinationDeleted(DestinationName name) {
        connections().forEach(each -> each.sessions().forEach(session -> session.sends.routes.invalidate(name)));
    }

    @Override
    public void forgetRoutes(int partition) {
        connections()
                .forEach(
                        each -> each.sessions().forEach(session -> session.sends.routes.invalidateTopicsOn(partition)));
    }

    @Override
    public void onServiceInterrupted(String why) {
        connections().forEach(each -> each.events.onInterrupted(why));
    }

    @Override
    public void onServiceResumed() {
        connections().forEach(each -> each.events.onResumed());
    }

    @Override
    public void onGap(Gap gap) {
        connections().forEach(each -> each.events.onGap(gap));
    }

    @Override
    public void onConnectionFailed(Failure why) {
        LOG.error("the connection has failed: {}", why);
        synchronized (this) {
            failure = why;
        }
        connections().forEach(each -> each.onConnectionFailed(why));
    }
}
