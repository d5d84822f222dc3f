package io.corduroy.http;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The arguments of a request, checked against the fields that the OpenAPI description lists. */
final class RequestFields {
    private final Map<?, ?> values;

    /** An argument and its JSON Schema type. */
    record Field(String name, String type, String description) {}

    RequestFields(Map<?, ?> values, List<Field> known) {
        this.values = values;
        List<String> names = known.stream().map(Field::name).toList();
        for (Object name : values.keySet()) {
            if (!names.contains(name.toString())) {
                throw ApiException.invalid("unknown parameter \"" + name + "\"; allowed here: " + names);
            }
        }
    }

    static String scalar(String name, Object value) {
        if (value instanceof Map || value instanceof List) {
            throw ApiException.invalid("\"" + name + "\" must be a string, number or boolean");
        }
        return value.toString();
    }

    Optional<String> text(String name) {
        return Optional.ofNullable(values.get(name)).map(value -> scalar(name, value));
    }

    long number(String name, long min, long max, long fallback) {
        String text = text(name).orElse(String.valueOf(fallback));
        if (!text.matches("\\d{1,18}") || Long.parseLong(text) < min || Long.parseLong(text) > max) {
            throw ApiException.invalid("\"" + name + "\" must be a whole number from " + min + " to " + max);
        }
        return Long.parseLong(text);
    }

    /** Whether the value is the second of two words; the first is the default. */
    boolean chooses(String name, String fallback, String other) {
        String text = text(name).orElse(fallback);
        if (!text.equals(fallback) && !text.equals(other)) {
            throw ApiException.invalid("\"" + name + "\" must be " + fallback + " or " + other);
        }
        return text.equals(other);
    }

    Map<?, ?> object(String name) {
        if (values.get(name) instanceof Map<?, ?> object) {
            return object;
        }
        if (values.containsKey(name)) {
            throw ApiException.invalid("\"" + name + "\" must be a JSON object");
        }
        return Map.of();
    }

    /** The subscription that "name" stands for in place of a queue. */
    Optional<SubscriptionAddress> subscription() {
        return chooses("kind", "queue", "topic")
                ? Optional.empty()
                : text("name").flatMap(SubscriptionAddress::parse);
    }

    /** What to browse: the destination, or the topic of the subscription. */
    DestinationName browsed() {
        DestinationName named = destination();
        return subscription().map(SubscriptionAddress::topicName).orElse(named);
    }

    DestinationName destination() {
        String name = text("name").orElse("");
        if (name.isEmpty() || name.length() > DestinationName.MAX_NAME_LENGTH) {
            throw ApiException.invalid("\"name\" must have 1 to " + DestinationName.MAX_NAME_LENGTH + " characters");
        }
        return new DestinationName(
                chooses("kind", "queue", "topic") ? DestinationName.Kind.TOPIC : DestinationName.Kind.QUEUE, name);
    }
}
