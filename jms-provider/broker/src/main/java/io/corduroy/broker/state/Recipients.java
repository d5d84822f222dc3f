package io.corduroy.broker.state;

import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.selector.Selector;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Predicts whether a subscription would get a send. Where that takes too much work, it says yes. */
public final class Recipients implements Predicate<Subscription> {
    private final PartitionState state;
    private final Client sender;
    private final Send send;
    private @Nullable SelectorView view;
    private long workLeft;

    public Recipients(PartitionState state, Client sender, Send send) {
        this.state = state;
        this.sender = sender;
        this.send = send;
        workLeft = state.tuning().get(Threshold.SELECTOR_WORK_PER_STEP) / 8;
    }

    @Override
    public boolean test(Subscription subscription) {
        Selector selector = subscription.selector();
        return !subscription.isLocal(sender) && (selector == null || mayMatch(selector));
    }

    private boolean mayMatch(Selector selector) {
        if (view == null) {
            view = new SelectorView().atLevel(state.level()).of(MessageRecord.of(send), state.logId());
        }
        long cost = selector.cost(view.headerBytes());
        if (cost > workLeft) {
            return true;
        }
        workLeft -= cost;
        return selector.matches(view);
    }
}
