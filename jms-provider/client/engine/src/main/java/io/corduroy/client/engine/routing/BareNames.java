package io.corduroy.client.engine.routing;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.DestinationName;
import java.util.function.Predicate;

/** Decides whether an AMQP or STOMP address that does not state its kind is a queue or a topic. */
final class BareNames {
    private final BrokerCatalog catalog;
    private final NameSyntax syntax;
    private final NameCache<DestinationName, DestinationName> known;

    BareNames(BrokerCatalog catalog, NameRules rules) {
        this.catalog = catalog;
        this.syntax = rules.syntax();
        this.known = new NameCache<>(rules.maxCached());
    }

    void resolve(DestinationName queue, Predicate<String> isTopicIfNew, Completion<DestinationName> completion) {
        DestinationName cached = known.get(queue);
        if (cached != null) {
            completion.onDone(cached);
            return;
        }
        DestinationName topic = new DestinationName(DestinationName.Kind.TOPIC, queue.name());
        Completion<Boolean> isTopic = completion.after(found -> {
            known.add(queue, found ? topic : queue);
            completion.onDone(found ? topic : queue);
        });
        catalog.exists(queue, completion.after(isQueue -> {
            if (isQueue || (syntax == NameSyntax.ARTEMIS && ForeignName.isPattern(queue, syntax))) {
                isTopic.onDone(!isQueue);
            } else if (isPlain(queue) && isTopicIfNew.test(queue.name())) {
                isTopic.onDone(true);
            } else {
                catalog.exists(topic, isTopic);
            }
        }));
    }

    /** Any other name, such as {@code a::b}, can lead to an existing queue that is stored under another name. */
    private static boolean isPlain(DestinationName name) {
        return !ForeignName.isForeign(name) && !StreamOptions.areIn(name) && !TemporaryNames.isGenerated(name.name());
    }
}
