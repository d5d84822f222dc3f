package io.corduroy.protocol.admin;

import java.util.Optional;

/** How administrative commands name the Kafka transaction of a transactional ID: {@code kafka:ID}. */
public final class KafkaTransactionName {
    private static final String PREFIX = "kafka:";

    private KafkaTransactionName() {}

    /** The name for a transactional ID. */
    public static String of(String transactionalId) {
        return PREFIX + transactionalId;
    }

    /** The transactional ID in a name; empty for any other text. */
    public static Optional<String> idIn(String name) {
        return name.startsWith(PREFIX) && name.length() > PREFIX.length()
                ? Optional.of(name.substring(PREFIX.length()))
                : Optional.empty();
    }
}
