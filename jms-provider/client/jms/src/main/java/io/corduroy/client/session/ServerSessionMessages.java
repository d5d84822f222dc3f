package io.corduroy.client.session;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.protocol.value.LaneRange;
import jakarta.jms.IllegalStateException;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Messages that connection consumers have loaded into a session, and their delivery to its listener on an application
 * server thread (Jakarta Messaging 3.1, 11.2). Once passed to the listener, a message counts as received by the
 * session.
 */
public final class ServerSessionMessages {

    private static final String NO_LISTENER = "the session of a ServerSession has no message listener; call"
            + " Session.setMessageListener before the pool returns it (11.2.1)";

    private final ConnectionCore core;
    private final ConnectionConsumers sources;
    private final SessionDeliveries deliveries;

    // Guarded by the lock of the deliveries
    private final ArrayDeque<Loaded> waiting = new ArrayDeque<>();
    private @Nullable MessageListener listener;
    private @Nullable Loaded fetching; // out of the line, until its body has arrived

    /** A message that the listener has not seen. */
    record Loaded(CorduroyConnectionConsumer from, Delivery delivery) {}

    ServerSessionMessages(ConnectionCore core, CorduroySession session, SessionDeliveries deliveries) {
        this.core = core;
        this.sources = session.connection.connectionConsumers;
        this.deliveries = deliveries;
    }

    @Nullable
    MessageListener listener() {
        synchronized (deliveries.lock) {
            return listener;
        }
    }

    void setListener(@Nullable MessageListener newListener) {
        synchronized (deliveries.lock) {
            listener = newListener;
        }
    }

    // Loading

    /**
     * Takes messages for {@link #run}.
     *
     * @throws IllegalStateException if the session is closed or has no listener
     */
    void load(CorduroyConnectionConsumer from, List<Delivery> batch) throws IllegalStateException {
        synchronized (deliveries.lock) {
            if (deliveries.gate.isClosed()) {
                throw new IllegalStateException("the session of a ServerSession is closed; remove it from its pool");
            }
            if (listener == null) {
                throw new IllegalStateException(NO_LISTENER);
            }
            batch.forEach(delivery -> waiting.add(new Loaded(from, delivery)));
        }
    }

    /** With the lock held: whether messages wait for {@link #run}. */
    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    /** Removes and returns a consumer's messages that the listener has not seen. */
    List<Delivery> unload(CorduroyConnectionConsumer from) {
        return unload(from, any -> true);
    }

    /** The same for matching messages. */
    List<Delivery> unload(CorduroyConnectionConsumer from, Predicate<Delivery> which) {
        List<Delivery> unseen = new ArrayList<>();
        synchronized (deliveries.lock) {
            waiting.removeIf(each -> each.from() == from && which.test(each.delivery()) && unseen.add(each.delivery()));
        }
        return unseen;
    }

    /** Handles the session's close: puts unseen messages back and releases unacknowledged ones. */
    void close() {
        synchronized (deliveries.lock) {
            if (fetching != null) {
                waiting.addFirst(fetching);
                fetching = null;
            }
        }
        for (CorduroyConnectionConsumer source : sources.all()) {
            source.putBack(unload(source));
        }
        Map<Integer, List<LaneRange>> seen = deliveries.seen.takeAll();
        onSettled(seen);
        seen.forEach((consumerId, ranges) -> {
            if (sources.find(consumerId).isPresent()) {
                core.post(engine -> engine.release(consumerId, true, ranges, Completion.ignored()));
            } else {
                deliveries.seen.onClosedWithSession(consumerId, ranges);
            }
        });
    }

    // Recovering and settling

    /**
     * Pauses the connection consumers whose messages are being released, and puts their unseen messages back, so that
     * the redeliveries come first.
     */
    List<CorduroyConnectionConsumer> beginRecovery(Set<Integer> consumerIds) {
        List<CorduroyConnectionConsumer> concerned = new ArrayList<>();
        for (int consumerId : consumerIds) {
            sources.find(consumerId).ifPresent(concerned::add);
        }
        for (CorduroyConnectionConsumer each : concerned) {
            each.pause();
            each.putBack(unload(each));
        }
        return concerned;
    }

    /** Notifies the connection consumers of acknowledged or released messages. */
    public void onSettled(Map<Integer, List<LaneRange>> settled) {
        settled.forEach(
                (consumerId, ranges) -> sources.find(consumerId).ifPresent(consumer -> consumer.onSettled(ranges)));
    }

    // Running

    /** Passes all loaded messages to the listener in order, on the calling thread. */
    void run() {
        for (Optional<Loaded> next = deliveries.listening.beginTurn(waiting);
                next.isPresent();
                next = deliveries.listening.beginTurn(waiting)) {
            try {
                show(next.get());
            } finally {
                deliveries.listening.endTurn();
            }
        }
        if (deliveries.fence.pausesListeners()) {
            sources.all().forEach(source -> source.putBack(unload(source)));
        }
    }

    /** Returns false if the close has given the message back meanwhile. */
    private boolean endFetch(Loaded loaded) {
        if (loaded.delivery().chunks() == 0) {
            return true;
        }
        synchronized (deliveries.lock) {
            boolean held = fetching != null;
            fetching = null;
            return held;
        }
    }

    private void show(Loaded loaded) {
        MessageListener present = listener();
        if (present == null) {
            sources.all().forEach(source -> source.putBack(unload(source)));
            loaded.from().putBack(List.of(loaded.delivery()));
            throw new IllegalStateRuntimeException(NO_LISTENER);
        }
        if (loaded.delivery().chunks() > 0) {
            synchronized (deliveries.lock) {
                fetching = loaded;
            }
        }
        Message message;
        try {
            message = deliveries.read(loaded.delivery(), loaded.from().destination());
        } catch (JMSException e) {
            if (endFetch(loaded)) {
                loaded.from().pause();
                loaded.from().putBack(unload(loaded.from()));
                loaded.from().putBack(List.of(loaded.delivery()));
                deliveries.onStorageFailure(e, loaded.from()::resume);
            }
            return;
        }
        if (!endFetch(loaded)) {
            return;
        }
        if (message == null) {
            deliveries.seen.releaseUnread(loaded.delivery());
            return;
        }
        boolean automatic;
        boolean entered;
        synchronized (deliveries.lock) {
            entered = !deliveries.fence.pausesListeners() && deliveries.listening.enterOnMessage();
            automatic = deliveries.seen.isAutomatic();
            if (entered) {
                deliveries.fence.onWork();
                deliveries.seen.remember(loaded.from().id(), loaded.delivery());
            } else if (!deliveries.gate.isClosed()) {
                waiting.addFirst(loaded);
                return;
            }
        }
        if (!entered) {
            loaded.from().putBack(List.of(loaded.delivery()));
            return;
        }
        boolean returned = deliveries.onMessage(present, message, loaded.from().destination());
        if (automatic && !returned) {
            deliveries.seen.releaseAfterFailure();
        } else if (automatic) {
            if (deliveries.seen.forget(loaded.from().id(), loaded.delivery())) { // else the listener has called recover
                deliveries.seen.acknowledgeLoaded(loaded.delivery());
                loaded.from().onSettled(List.of(loaded.delivery().range()));
            }
        } else if (!returned && deliveries.seen.recoversAfterFailure()) {
            deliveries.seen.releaseAfterFailureOf(loaded.from().id());
        } else if (deliveries.seen.mode() != Session.SESSION_TRANSACTED) {
            loaded.from().onShown(loaded.delivery().range());
        }
    }
}
