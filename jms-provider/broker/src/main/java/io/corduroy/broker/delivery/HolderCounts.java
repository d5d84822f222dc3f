package io.corduroy.broker.delivery;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Counts unsettled messages per holder, for one message group. */
final class HolderCounts {
    private final List<Share> shares = new ArrayList<>(1);
    private boolean blocksConsumer;

    private static final class Share {
        final MessageHolder holder;
        int count;

        Share(MessageHolder holder) {
            this.holder = holder;
        }
    }

    void add(MessageHolder holder) {
        Share share = of(holder);
        if (share == null) {
            share = new Share(holder);
            shares.add(share);
        }
        share.count++;
    }

    /**
     * Decrements a holder's count.
     *
     * @return whether a blocked consumer may now proceed
     */
    boolean remove(MessageHolder holder) {
        Share share = of(holder);
        if (share == null) {
            throw new IllegalStateException(holder + " holds nothing here");
        }
        if (--share.count > 0) {
            return false;
        }
        shares.remove(share);
        boolean was = blocksConsumer;
        blocksConsumer = false;
        return was;
    }

    private @Nullable Share of(MessageHolder holder) {
        for (int i = 0; i < shares.size(); i++) {
            if (shares.get(i).holder.equals(holder)) {
                return shares.get(i);
            }
        }
        return null;
    }

    boolean isEmpty() {
        return shares.isEmpty();
    }

    MessageHolder first() {
        return shares.get(0).holder;
    }

    boolean includes(MessageHolder holder) {
        return of(holder) != null;
    }

    /** Whether a consumer may take the next message. If not, {@link #remove} reports when to retry. */
    boolean isFreeFor(Consumer consumer) {
        for (int i = 0; i < shares.size(); i++) {
            if (!shares.get(i).holder.isFollowedBy(consumer)) {
                blocksConsumer = true;
                return false;
            }
        }
        return true;
    }

    @Nullable
    Consumer firstOpenConsumer() {
        for (int i = 0; i < shares.size(); i++) {
            if (shares.get(i).holder instanceof Consumer consumer && !consumer.isClosed()) {
                return consumer;
            }
        }
        return null;
    }

    /** The holders that are consumers. */
    List<Consumer> consumers() {
        List<Consumer> consumers = new ArrayList<>(shares.size());
        for (Share share : shares) {
            if (share.holder instanceof Consumer consumer) {
                consumers.add(consumer);
            }
        }
        return consumers;
    }
}
