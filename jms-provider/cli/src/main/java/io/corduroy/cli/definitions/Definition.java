package io.corduroy.cli.definitions;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.access.PolicyEdits;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.routing.Binding;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One entry of a section. */
record Definition(Section section, Map<String, String> fields) {
    Definition {
        fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    /** The value of a field, or the empty string. */
    String get(String key) {
        return fields.getOrDefault(key, "");
    }

    /** Equal for entries that define the same thing. Topics and streams share a namespace, as do the subscriptions of all topics. */
    List<String> identity() {
        return switch (section) {
            case QUEUES -> List.of("queue", get("name"));
            case TOPICS, STREAMS -> topicIdentity(get("name"));
            case SUBSCRIPTIONS -> List.of("subscription", get("client-id"), get("subscription"));
            case BINDINGS -> List.of("binding", get("topic"), get("queue"));
            case GRANTS -> List.of("grant", get("principal"), get("on"), get("rights"));
            case ROLES -> List.of("role", get("principal"), get("role"));
            case LIMITS -> List.of("limit", get("principal"));
        };
    }

    static List<String> topicIdentity(String name) {
        return List.of("topic", name);
    }

    /** What a report calls it. */
    String name() {
        return switch (section) {
            case QUEUES, TOPICS, STREAMS -> get("name");
            case SUBSCRIPTIONS -> get("subscription");
            case BINDINGS -> new Binding(get("topic"), get("queue")).name();
            case GRANTS, ROLES, LIMITS -> get("principal");
        };
    }

    /** Whether it is a wildcard topic, or a subscription of one. */
    boolean isWildcard() {
        return section != Section.QUEUES
                && get(section.subscribes() ? "topic" : "name").startsWith(TopicPattern.PREFIX);
    }

    /** The request that creates it. */
    AdminRequest creation() {
        Map<String, String> arguments = new LinkedHashMap<>(fields);
        if (section == Section.STREAMS) {
            arguments.put("stream", "true");
        }
        return new AdminRequest(section.verb, arguments);
    }

    /** The rules that a grant, role or limit stands for, as the server stores them. */
    List<AccessPolicy.Entry> rules() throws InvalidArgumentException {
        return PolicyEdits.apply(AccessPolicy.NONE, creation(), 0).entries();
    }
}
