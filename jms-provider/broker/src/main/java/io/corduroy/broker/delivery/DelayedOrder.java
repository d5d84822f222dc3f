package io.corduroy.broker.delivery;

import io.corduroy.broker.state.DelayedMessages;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.DelayedScan;
import io.corduroy.protocol.value.LaneRange;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The delayed messages of a queue or subscription in the order of a {@link DelayedScan}, or one of them. */
public final class DelayedOrder implements BrowseOrder {
    final DelayedMessages messages;
    final Subscription subscription;
    private final DelayedScan scan;
    private final Optional<LaneRange> only;
    private boolean passedOnly;
    private DelayedScan.@Nullable Found candidate;

    public DelayedOrder(DelayedMessages messages, Subscription subscription, Optional<LaneRange> only) {
        this.messages = messages;
        this.subscription = subscription;
        this.scan = messages.scan(subscription, messages.endsOf(subscription.destination()));
        this.only = only;
    }

    @Override
    public long find() {
        if (only.isEmpty()) {
            candidate = scan.peek();
        } else {
            candidate = passedOnly
                    ? null
                    : messages.find(subscription, only.get().lane(), only.get().firstSequence());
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
