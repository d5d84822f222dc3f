package io.corduroy.client.engine.routing;

import static io.corduroy.client.engine.routing.NameProblems.checking;

import io.corduroy.client.engine.AsyncLoop;
import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Destinations that ActiveMQ Classic or Artemis fills or serves itself. Here they would be ordinary destinations, on which an
 * application waits for ever. Thread-safe.
 */
final class ServiceNames {

    private record Service(Pattern names, String advice) {
        Service(String regex, String advice) {
            this(Pattern.compile(regex), advice);
        }

        boolean has(DestinationName name) {
            return names.matcher(name.name()).matches();
        }
    }

    private static final String MONITOR = "use the metrics or the HTTP API, see docs/monitoring.md";

    private static final List<Service> MISSING = List.of(
            new Service("ActiveMQ\\.Advisory\\..*", "Corduroy sends no advisory messages; " + MONITOR),
            new Service("activemq\\.notifications", "Corduroy sends no management notifications; " + MONITOR),
            new Service("ActiveMQ\\.Statistics\\..*", "Corduroy does not respond to statistics requests; " + MONITOR),
            new Service(
                    "activemq\\.management|ActiveMQ\\.Agent|ActiveMQ\\.Scheduler\\.Management",
                    "Corduroy does not respond to management messages; use the corduroy command, the HTTP API or AdminConnection"));

    private static final List<Service> UNFILLED = List.of(
            new Service(
                    "ActiveMQ\\.DLQ(?:\\..*)?",
                    "gets dead letters only where the setting dead-letter-queue or the URL option deadLetterQueue names it,"
                            + " and expired messages only where the setting expiry-queue does; by default dead letters go to DLQ"
                            + " and expired messages are discarded"),
            new Service(
                    "ExpiryQueue",
                    "gets expired messages only where the setting expiry-queue names it; by default they are discarded"),
            new Service(
                    "(?:Consumer\\.[^.]+\\.)?VirtualTopic\\.Mirror\\..*",
                    "gets no copies of a queue's messages; send to a composite destination instead"));

    private final BrokerCatalog catalog;
    private final NameRules rules;
    private final NameCache<DestinationName, Boolean> checked;

    ServiceNames(BrokerCatalog catalog, NameRules rules) {
        this.catalog = catalog;
        this.rules = rules;
        this.checked = new NameCache<>(rules.maxCached());
    }

    /** Whether {@link #check} has anything to do. Called for every send. */
    boolean needsCheck(DestinationName name) {
        return rules.interprets()
                && (name.name().contains("ActiveMQ.") || name.name().contains("activemq."))
                && checked.get(name) == null;
    }

    /** Refuses a service that is missing here, or warns if the destination exists. */
    void check(DestinationName name, Completion<?> failed, Runnable next) {
        if (!needsCheck(name)) {
            next.run();
            return;
        }
        AsyncLoop.forEach(
                membersOf(name), (member, nextMember) -> checkMember(name, member, failed, nextMember), () -> {
                    checked.add(name, true);
                    next.run();
                });
    }

    private void checkMember(DestinationName name, DestinationName member, Completion<?> failed, Runnable next) {
        Optional<String> advice = MISSING.stream()
                .filter(service -> service.has(member))
                .map(Service::advice)
                .findFirst();
        Completion<Boolean> isOrdinary = checking(failed, ordinary -> {
            if (!ordinary) {
                throw NameProblems.unsupported(name, advice.orElseThrow());
            }
            advice.ifPresent(text -> NameProblems.warn(member, "is an ordinary destination: " + text));
            next.run();
        });
        if (advice.isPresent()) {
            catalog.exists(member, isOrdinary);
        } else {
            isOrdinary.onDone(true);
        }
    }

    /** Warns about a source that only a setting fills, because the client cannot see all settings. */
    void warnIfUnfilled(DestinationName name) {
        String deadLetters = rules.redelivery().get(DestinationSetting.DEAD_LETTER_QUEUE.key());
        for (DestinationName member : rules.interprets() ? membersOf(name) : List.<DestinationName>of()) {
            UNFILLED.stream()
                    .filter(service -> service.has(member) && !member.name().equals(deadLetters))
                    .forEach(service -> NameProblems.warn(member, service.advice()));
        }
    }

    private List<DestinationName> membersOf(DestinationName name) {
        try {
            return ForeignName.isForeign(name)
                    ? ForeignName.parse(name, rules.syntax()).members()
                    : List.of(name);
        } catch (InvalidNameException e) {
            return List.of(); // reported when the name is interpreted
        }
    }
}
