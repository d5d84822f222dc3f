package io.corduroy.artemis;

import io.corduroy.artemis.message.CoreNames;
import io.corduroy.artemis.wire.CoreResponse;
import io.corduroy.artemis.wire.RoutingKind;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;

/** What a Core queue is here: how to read it, and how to describe it to the client. */
record QueueSource(ConsumerTarget target, CoreResponse.QueueInfo info) {
    /** A queue. The client creates an automatic one again after a reconnect, which tells it from a subscription of its name. */
    static QueueSource ofQueue(String queue, DestinationName name, String options, boolean automatic) {
        boolean temporary = name.kind().isTemporary();
        return new QueueSource(
                new ConsumerTarget(withOptions(name, options), SubscriptionSpec.OF_QUEUE, "", false, 0),
                new CoreResponse.QueueInfo(
                        queue,
                        queue,
                        "",
                        RoutingKind.ANYCAST,
                        !temporary,
                        temporary,
                        automatic && !temporary,
                        options.contains("exclusive=true"),
                        0,
                        0));
    }

    /** A subscription. One on a temporary topic is marked as automatic, so that a reconnect can restore the topic too. */
    static QueueSource ofSubscription(String queue, String filter, boolean temporary, ConsumerTarget target) {
        return new QueueSource(
                target,
                new CoreResponse.QueueInfo(
                        queue,
                        CoreNames.addressOf(target.name()),
                        filter,
                        RoutingKind.MULTICAST,
                        target.subscription().kind().isDurable(),
                        temporary,
                        target.name().kind().isTemporary(),
                        false,
                        0,
                        0));
    }

    /** The gateway refuses the options that it does not support. */
    static DestinationName withOptions(DestinationName name, String options) {
        return options.isEmpty() ? name : new DestinationName(name.kind(), name.name() + "?" + options);
    }

    boolean isQueue() {
        return target.name().kind().isQueue();
    }

    QueueSource withSelector(String selector) {
        return new QueueSource(new ConsumerTarget(target.name(), target.subscription(), selector, false, 0), info);
    }

    QueueSource withCounts(long consumers, long messages) {
        return new QueueSource(
                target,
                new CoreResponse.QueueInfo(
                        info.queue(),
                        info.address(),
                        info.filter(),
                        info.routing(),
                        info.durable(),
                        info.temporary(),
                        info.automatic(),
                        info.exclusive(),
                        consumers,
                        messages));
    }
}
