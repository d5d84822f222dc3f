package io.corduroy.cli.definitions;

import io.corduroy.protocol.AdminVerb;

/** A list in the file. The fields of its entries are the arguments of the verb that creates one. */
enum Section {
    QUEUES("queue", AdminVerb.QUEUE_CREATE),
    TOPICS("topic", AdminVerb.TOPIC_CREATE),
    STREAMS("stream", AdminVerb.TOPIC_CREATE),
    SUBSCRIPTIONS("subscription", AdminVerb.SUBSCRIPTION_CREATE),
    BINDINGS("binding", AdminVerb.TOPIC_BIND),
    GRANTS("grant", AdminVerb.ACL_GRANT),
    ROLES("role", AdminVerb.ACL_ASSIGN),
    LIMITS("limit", AdminVerb.ACL_LIMIT);

    final String noun;
    final AdminVerb verb;

    Section(String noun, AdminVerb verb) {
        this.noun = noun;
        this.verb = verb;
    }

    /** Its name in the file. */
    String key() {
        return noun + "s";
    }

    boolean isOfDestinations() {
        return this == QUEUES || this == TOPICS || this == STREAMS;
    }

    boolean subscribes() {
        return this == SUBSCRIPTIONS || this == BINDINGS;
    }
}
