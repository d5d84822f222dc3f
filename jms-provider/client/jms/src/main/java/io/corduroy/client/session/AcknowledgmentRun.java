package io.corduroy.client.session;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A queued engine command that acknowledges a consumer's messages, and takes further ones until it runs. Thread-safe. */
final class AcknowledgmentRun implements Consumer<ClientEngine> {
    private final int sessionId;
    private final int consumerId;
    private final List<LaneRange> messages = new ArrayList<>();
    private final boolean reportsTaken;

    // The latest consecutive messages, which are not in the list yet
    private int lane;
    private long firstSequence;
    private long lastSequence;

    private int count = 1;
    private boolean started;

    /** @param reportsTaken whether the messages still count against the prefetch */
    AcknowledgmentRun(int sessionId, Delivery first, boolean reportsTaken) {
        this.reportsTaken = reportsTaken;
        this.sessionId = sessionId;
        this.consumerId = first.consumerId();
        this.lane = first.lane();
        this.firstSequence = first.sequence();
        this.lastSequence = firstSequence;
    }

    /** Returns false if it is too late. */
    synchronized boolean add(Delivery delivery) {
        if (started) {
            return false;
        }
        if (delivery.lane() != lane || delivery.sequence() != lastSequence + 1) {
            messages.add(new LaneRange(lane, firstSequence, lastSequence));
            lane = delivery.lane();
            firstSequence = delivery.sequence();
        }
        lastSequence = delivery.sequence();
        count++;
        return true;
    }

    /** How many messages are waiting for the engine. */
    synchronized int waiting() {
        return started ? 0 : count;
    }

    @Override
    public void accept(ClientEngine engine) {
        synchronized (this) {
            started = true;
            messages.add(new LaneRange(lane, firstSequence, lastSequence));
        }
        engine.taken(consumerId, reportsTaken ? count : 0, ConnectionCore.nowMs());
        engine.acknowledgeThrough(sessionId, consumerId, false, messages, Completion.ignored());
    }
}
