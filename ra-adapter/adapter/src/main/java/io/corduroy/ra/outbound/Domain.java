package io.corduroy.ra.outbound;

import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSContext;
import jakarta.jms.QueueSession;
import jakarta.jms.TopicSession;
import jakarta.jms.XAJMSContext;
import jakarta.jms.XAQueueSession;
import jakarta.jms.XATopicSession;
import java.util.List;

/** The interface through which an application uses a pooled session, and what it excludes (Jakarta Messaging 3.1, 9.2). */
enum Domain {
    CONTEXT(""),
    SESSION(""),
    QUEUES(
            "QueueSession",
            "createTopic",
            "createTemporaryTopic",
            "createPublisher",
            "createSubscriber",
            "createDurable",
            "createShared",
            "unsubscribe"),
    TOPICS("TopicSession", "createQueue", "createTemporaryQueue", "createSender", "createReceiver", "createBrowser");

    private final String type;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> excludedPrefixes;

    Domain(String type, String... excludedPrefixes) {
        this.type = type;
        this.excludedPrefixes = List.of(excludedPrefixes);
    }

    /** Sessions have the interfaces of both domains, as the client's do. The plain ones come first, so that a proxy passes their methods. */
    Class<?>[] interfaces() {
        return this == CONTEXT
                ? new Class<?>[] {JMSContext.class, XAJMSContext.class}
                : new Class<?>[] {QueueSession.class, TopicSession.class, XAQueueSession.class, XATopicSession.class};
    }

    Class<?>[] interfacesWithoutXa() {
        return this == CONTEXT
                ? new Class<?>[] {JMSContext.class}
                : new Class<?>[] {QueueSession.class, TopicSession.class};
    }

    void requireAllowed(String method) throws IllegalStateException {
        for (String prefix : excludedPrefixes) {
            if (method.startsWith(prefix)) {
                throw new IllegalStateException(
                        method + " is not allowed on a " + type + " (Jakarta Messaging 3.1, 9.2)");
            }
        }
    }
}
