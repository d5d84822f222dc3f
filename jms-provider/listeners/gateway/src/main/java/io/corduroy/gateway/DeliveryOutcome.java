package io.corduroy.gateway;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.value.LaneRange;
import java.util.List;

/** How a client settles a message. */
public enum DeliveryOutcome {
    /** It is consumed. */
    ACCEPTED,
    /** The application has not seen it; its delivery count stays. */
    UNSEEN,
    /** Like that, but a competitor may get it after later messages. */
    DECLINED,
    /** It counts as delivered, but is neither delayed nor dead-lettered. */
    RETURNED,
    /** The destination's redelivery settings apply. */
    FAILED,
    /** It becomes a dead letter. */
    DEAD;

    void submit(ClientEngine engine, int consumerId, List<LaneRange> ranges, Completion<Nothing> done) {
        switch (this) {
            case ACCEPTED -> engine.acknowledge(consumerId, false, ranges, done);
            case UNSEEN -> engine.release(consumerId, false, ranges, done);
            case DECLINED -> engine.decline(consumerId, ranges, done);
            case RETURNED -> engine.releaseClosed(consumerId, ranges, done);
            case FAILED -> engine.release(consumerId, true, ranges, done);
            case DEAD -> engine.deadLetter(consumerId, ranges, done);
        }
    }
}
