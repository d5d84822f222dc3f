package io.corduroy.broker.send;

import java.util.ArrayList;
import java.util.List;

/** Merges the confirmations of one round into ranges, one frame per run of a producer's consecutive sequences. */
final class ConfirmationBatcher {
    private final List<ProducerProgress> dirty = new ArrayList<>();
    private final Sink sink;

    /** Sends a confirmation. */
    interface Sink {
        void confirm(ProducerProgress producer, long first, long last);
    }

    ConfirmationBatcher(Sink sink) {
        this.sink = sink;
    }

    void add(ProducerProgress producer, long sequence) {
        if (producer.dirty && sequence == producer.lastToConfirm + 1) {
            producer.lastToConfirm = sequence;
            return;
        }
        if (producer.dirty) {
            sink.confirm(producer, producer.firstToConfirm, producer.lastToConfirm);
        } else {
            producer.dirty = true;
            dirty.add(producer);
        }
        producer.firstToConfirm = sequence;
        producer.lastToConfirm = sequence;
    }

    void flush() {
        for (int i = 0; i < dirty.size(); i++) {
            ProducerProgress each = dirty.get(i);
            each.dirty = false;
            sink.confirm(each, each.firstToConfirm, each.lastToConfirm);
        }
        dirty.clear();
    }

    /** Discards the pending confirmations. */
    void drop() {
        dirty.clear();
    }
}
