package io.corduroy.broker.delivery;

import io.corduroy.broker.state.DelayedMessages;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.message.DelayedScan;
import io.corduroy.protocol.value.LaneRange;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A queue's delayed messages in the order of a {@link DelayedScan}, or one of them. */
public final class DelayedOrder implements BrowseOrder {
    final DelayedMessages messages;
    private final Destination queue;
    private final DelayedScan scan;
    private final Optional<LaneRange> only;
    private boolean passedOnly;
    private DelayedScan.@Nullable Found candidate;

    public DelayedOrder(DelayedMessages messages, Destination queue, Optional<LaneRange> only) {
        this.messages = messages;
        this.queue = queue;
        this.scan = messages.scan(queue, messages.endsOf(queue));
        this.only = only;
    }

    @Override
    public long find() {
        if (only.isEmpty()) {
            candidate = scan.peek();
        } else {
            candidate = passedOnly
                    ? null
                    : messages.find(queue, only.get().lane(), only.get().firstSequence());
        }
        if (candidate != null) {
            return candidate.number();
        }
        return only.isPresent() || scan.hasEnded() ? END : SEARCHING;
    }

    DelayedScan.Found candidate() {
        return Objects.requireNonNull(candidate);
    }

    @Override
    public int lane() {
        return candidate().lane();
    }

    @Override
    public boolean isNext(long timestampMs) {
        return true;
    }

    @Override
    public void pass() {
        if (only.isEmpty()) {
            scan.pass(candidate());
        } else {
            passedOnly = true;
        }
    }
}
