package io.corduroy.broker.state.destination;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The subscriptions that a send or a batch will reach, as the leader predicts them before it appends. */
public interface Recipients {
    /** For a message that is not known yet. */
    Recipients ANY = new Recipients() {
        @Override
        public List<Subscription> candidatesIn(Destination topic) {
            return topic.subscriptions();
        }

        @Override
        public long countFor(Subscription selective) {
            return 1;
        }
    };

    /** The subscriptions of a topic that its selector index cannot rule out. They include all that take every message. */
    List<Subscription> candidatesIn(Destination topic);

    /** How many of the messages a {@linkplain Subscription#isSelective selective} subscription gets. */
    long countFor(Subscription selective);

    /** For a message that at most one selective subscription gets. */
    static Recipients only(@Nullable Subscription one) {
        return new Recipients() {
            @Override
            public List<Subscription> candidatesIn(Destination topic) {
                return withUnindexed(topic, one != null && one.destination() == topic ? List.of(one) : List.of());
            }

            @Override
            public long countFor(Subscription selective) {
                return selective == one ? 1 : 0;
            }
        };
    }

    /** Adds the subscriptions that a topic's index never rules out to some others. */
    static List<Subscription> withUnindexed(Destination topic, List<Subscription> others) {
        if (others.isEmpty()) {
            return topic.unindexed();
        }
        List<Subscription> all = new ArrayList<>(topic.unindexed());
        all.addAll(others);
        return all;
    }
}
