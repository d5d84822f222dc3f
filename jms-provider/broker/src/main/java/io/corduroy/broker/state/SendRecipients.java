package io.corduroy.broker.state;

import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Recipients;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.selector.SelectorView;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The recipients of one message. A selector that takes too much work counts as matching. */
public final class SendRecipients implements Recipients {
    private final PartitionState state;
    private final @Nullable ClientState sender;
    private final Send send;
    private @Nullable SelectorView view;
    private long workLeft;

    /** For a producer's send. */
    public SendRecipients(PartitionState state, ClientState sender, Send send) {
        this(state, sender, send, state.tuning().get(Threshold.SELECTOR_WORK_PER_STEP) / 8);
    }

    /** @param work how much the selectors may cost together, apart from trivial ones */
    public SendRecipients(PartitionState state, @Nullable ClientState sender, Send send, long work) {
        this.state = state;
        this.sender = sender;
        this.send = send;
        this.workLeft = work;
    }

    public long workLeft() {
        return workLeft;
    }

    @Override
    public List<Subscription> candidatesIn(Destination topic) {
        return Recipients.withUnindexed(topic, lookUp(topic));
    }

    /** The indexed subscriptions whose required values the message may have. The list is valid until the next look-up. */
    public List<Subscription> lookUp(Destination topic) {
        SelectorTable<Subscription> table = topic.table.bySelector();
        return table == null || table.identifiers().isEmpty()
                ? List.of()
                : table.lookUp(view().reading(table.identifiers(), state.tuning()));
    }

    @Override
    public long countFor(Subscription selective) {
        Selector selector = selective.selector();
        return !selective.isLocal(sender) && (selector == null || mayMatch(selector)) ? 1 : 0;
    }

    private boolean mayMatch(Selector selector) {
        long cost = selector.cost(view().headerBytes());
        if (cost > state.tuning().get(Threshold.TRIVIAL_SELECTOR_COST)) {
            if (cost > workLeft) {
                return true;
            }
            workLeft -= cost;
        }
        return selector.matches(view());
    }

    private SelectorView view() {
        if (view == null) {
            view = new SelectorView().atLevel(state.level()).of(MessageRecord.of(send), state.logId());
        }
        return view;
    }
}
