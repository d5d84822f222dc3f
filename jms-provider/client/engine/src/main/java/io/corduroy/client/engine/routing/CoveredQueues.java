package io.corduroy.client.engine.routing;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.routing.VirtualQueue;
import java.util.Map;
import java.util.Optional;

/**
 * On Classic, a consumer of {@code Consumer.A.VirtualTopic.>} reads all queues that match. Here that is one further queue, so
 * before it is created, this looks for matching queues that would be left without a consumer.
 */
record CoveredQueues(BrokerCatalog catalog) {
    /** The name is refused even if that queue is empty: messages may be on their way, and it keeps filling. */
    void check(DestinationName name, Completion<?> failed, Runnable next) {
        Optional<TopicPattern> pattern = ForeignName.virtualQueue(name).flatMap(own -> TopicPattern.of(own.topic()));
        if (pattern.isEmpty()) {
            next.run();
            return;
        }
        String consumer = name.name().substring(0, name.name().indexOf('.', VirtualQueue.QUEUE_PREFIX.length()) + 1);
        Completion<Boolean> exists = failed.after(found -> {
            if (found) {
                next.run();
                return;
            }
            catalog.queuesStartingWith(consumer + VirtualQueue.TOPIC_PREFIX, NameProblems.checking(failed, rows -> {
                for (Map<String, String> row : rows) {
                    String other = AdminColumn.NAME.textIn(row);
                    if (other.startsWith(consumer)
                            && pattern.get().matches(other.substring(consumer.length()))
                            && AdminColumn.CONSUMERS.textIn(row).equals("0")) {
                        throw refusal(name, other, AdminColumn.MESSAGES.textIn(row));
                    }
                }
                next.run();
            }));
        });
        catalog.exists(name, exists);
    }

    private static InvalidNameException refusal(DestinationName name, String other, String messages) {
        return new InvalidNameException(
                name + " is a queue of its own, and does not read queue \"" + other + "\", which has " + messages
                        + " messages and no consumer; consume them, and run \"corduroy queue delete\" on that queue");
    }
}
