package io.corduroy.broker.admin;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.selector.SelectorView;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.value.MessageAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The messages of one queue partition that a request names by their addresses. */
final class ChosenMessages {
    private final int partition;

    /** By lane and sequence, the checks that the request gives. For look-ups only. */
    private final Map<Integer, NavigableMap<Long, Set<Integer>>> checks = new HashMap<>();

    private ChosenMessages(int partition) {
        this.partition = partition;
    }

    /** The chosen ones among the delayed or the other messages; null if the request gives no addresses. */
    static @Nullable ChosenMessages of(AdminCall call, Destination queue, boolean delayed) {
        String text = call.request().text(AdminArgument.MESSAGES).orElse(null);
        if (text == null) {
            return null;
        }
        ChosenMessages chosen = new ChosenMessages(call.partition());
        for (MessageAddress address : MessageAddress.parseAll(text)) {
            // Without a layout, a queue partition does not know its number. It is then alone on its log, which the
            // check covers.
            if (address.delayed() == delayed
                    && (!queue.hasLayout()
                            || address.queuePartition() == queue.name().queuePartition())) {
                chosen.of(address.lane())
                        .computeIfAbsent(address.sequence(), any -> new HashSet<>())
                        .add(address.check());
            }
        }
        return chosen;
    }

    private NavigableMap<Long, Set<Integer>> of(int lane) {
        return checks.computeIfAbsent(lane, any -> new TreeMap<>());
    }

    /** The first chosen sequence of a lane from one on; −1 if there is none. */
    long next(int lane, long from) {
        Long sequence = of(lane).ceilingKey(from);
        return sequence == null ? -1 : sequence;
    }

    /** Whether the message in a place is one that was chosen there. */
    boolean includes(int lane, long sequence, SelectorView message) {
        return of(lane).getOrDefault(sequence, Set.of())
                .contains(MessageAddress.checkOf(partition, String.valueOf(message.value("JMSMessageID"))));
    }
}
