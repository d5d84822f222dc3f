package io.corduroy.broker.waiting;

import io.corduroy.selector.Selector;
import org.jspecify.annotations.Nullable;

/** A consumer, as the waiting lists see it. */
public abstract class WaitingConsumer {
    /** Null while it takes messages straight from the lanes. */
    @Nullable
    Selection selection;

    protected WaitingConsumer() {}

    /** Whether it finds its messages in waiting lists. */
    public final boolean isAttached() {
        return selection != null;
    }

    protected abstract @Nullable Selector selector();

    /** Whether the next message of a group may be offered to it. */
    protected abstract boolean mayTry(long group);

    /** It has passed the messages of its selection's list below this sequence. */
    protected abstract long scannedTo(int lane);

    /** Sets {@link #scannedTo}. */
    protected abstract void scanFrom(int lane, long sequence);

    /** Gives it a turn if it has credit and has found nothing. */
    protected abstract void wakeIfIdle();
}
