package io.corduroy.server.operation;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.transport.loop.Log;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Waits until the wildcard subscribers of a topic have reached an added partition. A non-durable subscription exists there
 * only once its client has opened it. The wait is limited, so that one subscriber cannot block the topic.
 */
record WildcardCoverage(AdminSteps steps, AdminOperation.Timer timer, DestinationName topic, int partition) {
    private static final Log LOG = Log.of(WildcardCoverage.class);
    private static final int PAUSE_MS = 100;
    private static final int MAX_PAUSES = 200;

    void await(Runnable then) {
        compare(MAX_PAUSES, then);
    }

    /** Partition 1 is read last, so that a new subscriber cannot make up for a missing one. */
    private void compare(int pausesLeft, Runnable then) {
        count(
                partition,
                present -> count(1, missing -> {
                    missing.entrySet().removeIf(each -> each.getValue() <= present.getOrDefault(each.getKey(), 0L));
                    if (missing.isEmpty()) {
                        then.run();
                    } else if (pausesLeft > 0) {
                        timer.schedule(PAUSE_MS, () -> compare(pausesLeft - 1, then));
                    } else {
                        LOG.warn(
                                "wildcard subscribers have not reached an added partition and will fail when they do: partition={} topic={} patterns={}",
                                partition,
                                topic.name(),
                                missing.keySet());
                        then.run();
                    }
                }));
    }

    /** The number of subscriptions on a partition, by matching pattern. */
    private void count(int on, Consumer<Map<String, Long>> then) {
        steps.ask(
                Recipient.on(on),
                AdminVerb.TOPIC_LIST,
                Map.of(AdminArgument.PATTERN.key(), TopicPattern.PREFIX + "*"),
                rows -> {
                    Map<String, Long> counts = new TreeMap<>();
                    for (Map<String, String> row : rows) {
                        TopicPattern.of(new DestinationName(topic.kind(), AdminColumn.NAME.textIn(row)))
                                .filter(pattern -> pattern.matches(topic.name()))
                                .ifPresent(pattern ->
                                        counts.put(pattern.toString(), AdminColumn.SUBSCRIPTIONS.numberIn(row)));
                    }
                    then.accept(counts);
                });
    }
}
