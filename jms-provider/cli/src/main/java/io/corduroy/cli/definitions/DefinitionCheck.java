package io.corduroy.cli.definitions;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorException;
import java.util.Map;

/** Finds what any server would refuse in an entry, so that an import does not stop halfway on a mistake in the file. */
final class DefinitionCheck {
    private DefinitionCheck() {}

    static void check(Definition entry) throws InvalidArgumentException {
        Section section = entry.section();
        require(
                !section.isOfDestinations() || !entry.fields().containsKey("stream"),
                "remove \"stream\"; list a stream under \"streams\"");
        AdminRequest.parse(section.verb, entry.fields());
        if (section.isOfDestinations()) {
            checkDestination(entry);
        } else if (section.subscribes()) {
            checkSubscription(entry);
        } else {
            require(
                    section != Section.LIMITS || !entry.fields().containsValue("none"),
                    "an import removes no limit; use \"corduroy acl limit\"");
            entry.rules();
        }
    }

    private static void checkDestination(Definition entry) throws InvalidArgumentException {
        Section section = entry.section();
        Map<String, String> given = entry.creation().settings();
        DestinationSettings settings = DestinationSettings.DEFAULTS.with(given);
        int listed = QueueLayout.partitionsIn(settings.layout()).size();
        boolean partitioned = settings.partitions() > 1 || listed > 1;
        require(
                entry.fields().values().stream().noneMatch(value -> value.startsWith(DestinationName.OUTBOX_PREFIX)),
                "names that start with " + DestinationName.OUTBOX_PREFIX + " are reserved");
        require(!partitioned || section != Section.TOPICS, "only queues and streams can be partitioned");
        require(
                !partitioned || section != Section.QUEUES || !settings.exclusive(),
                "an exclusive queue cannot be partitioned");
        require(
                listed == 0 || !given.containsKey("partitions") || listed == settings.partitions(),
                "\"layout\" must list one log partition for each of the " + settings.partitions() + " partitions");
        require(
                section != Section.QUEUES || !settings.layout().equals(QueueLayout.GATHERED),
                "only a topic can be gathered");
        require(section != Section.STREAMS || !entry.isWildcard(), "a wildcard topic cannot be a stream");
    }

    private static void checkSubscription(Definition entry) throws InvalidArgumentException {
        require(!entry.name().isEmpty(), "a durable subscription requires a name");
        try {
            if (!entry.get("selector").isEmpty()) {
                Selector.parse(entry.get("selector"));
            }
        } catch (SelectorException e) {
            throw new InvalidArgumentException(String.valueOf(e.getMessage()));
        }
    }

    private static void require(boolean condition, String problem) throws InvalidArgumentException {
        if (!condition) {
            throw new InvalidArgumentException(problem);
        }
    }
}
