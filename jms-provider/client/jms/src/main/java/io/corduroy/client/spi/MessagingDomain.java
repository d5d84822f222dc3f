package io.corduroy.client.spi;

import jakarta.jms.IllegalStateException;

/** The messaging domain of a session, which restricts its operations (Jakarta Messaging 3.1, table 6-2). */
public enum MessagingDomain {
    ANY,
    QUEUES,
    TOPICS;

    public void require(MessagingDomain allowed, String what) throws IllegalStateException {
        if (this != ANY && this != allowed) {
            throw new IllegalStateException((this == QUEUES ? "a QueueSession" : "a TopicSession") + " cannot " + what);
        }
    }
}
