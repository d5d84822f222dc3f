package io.corduroy.server.operation;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.client.engine.Route;
import io.corduroy.client.engine.SendCompletion;
import io.corduroy.client.engine.SendRequest;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRangeSet;
import io.corduroy.protocol.value.MessageIdentity;
import io.corduroy.protocol.value.Times;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Moves messages from an outbox to a queue on other partitions, or between a gathered topic and its home.
 * Each batch is consumed and sent in one transaction and keeps
 * its JMSMessageIDs. The engine must be open, used for nothing else, and closed when the transfer ends.
 */
public final class OutboxTransfer {
    private static final int SESSION = 1;
    private static final int CONSUMER = 1;
    private static final int BATCH_MESSAGES = 128;
    private static final int BATCH_BYTES = 4 << 20;

    /** A transfer ends after this many batches, so that a busy outbox does not starve the others. */
    private static final int MAX_BATCHES = 64;

    private final ClientEngine engine;
    private final DestinationName outbox;
    private final DestinationName target;
    private final String subscription;
    private final Completion<Nothing> completion;
    private final List<Delivery> received = new ArrayList<>();
    private final Map<Integer, Long> lastSequences = new HashMap<>();
    private int batches;
    private boolean ended;

    /**
     * A transfer that has not started. It fails if the outbox yields no message at all.
     *
     * @param subscription the address that each message gets as its {@link SubscriptionAddress#PROPERTY}; empty for none
     */
    public OutboxTransfer(
            ClientEngine engine,
            DestinationName outbox,
            DestinationName target,
            String subscription,
            Completion<Nothing> completion) {
        this.subscription = subscription;
        this.engine = engine;
        this.outbox = outbox;
        this.target = target;
        this.completion = completion;
    }

    /** Resolves the target, creating a missing queue, and begins to consume. */
    public void start() {
        engine.openSession(SESSION);
        engine.start();
        // Exclusive: the consumer of an earlier transfer may still hold older messages.
        ConsumerSpec spec = new ConsumerSpec(
                CONSUMER,
                SESSION,
                outbox,
                SubscriptionSpec.OF_QUEUE,
                "",
                ClientFrame.OpenConsumer.Mode.EXCLUSIVE,
                BATCH_MESSAGES,
                BATCH_BYTES);
        engine.route(
                SESSION,
                target,
                target.kind().isQueue(),
                then(route -> engine.openConsumer(spec, then(open -> nextBatch(route)))));
    }

    /** Receives a delivery from the engine. */
    public void onDelivery(Delivery delivery) {
        received.add(delivery);
    }

    /** Ends the transfer; closing the engine rolls back the open batch. */
    public void fail(Failure failure) {
        if (!ended) {
            ended = true;
            completion.onFailed(failure);
        }
    }

    private void finish() {
        ended = true;
        completion.onDone(Nothing.NOTHING);
    }

    private <T> Completion<T> then(Consumer<T> next) {
        return Completion.of(
                value -> {
                    if (!ended) {
                        next.accept(value);
                    }
                },
                this::fail);
    }

    private void nextBatch(Route route) {
        engine.drain(CONSUMER, then(drained -> moveBatch(route)));
    }

    private void moveBatch(Route route) {
        int count = received.size();
        if (count == 0) {
            if (batches == 0) {
                fail(Failure.refused(ErrorCode.IN_USE, "another consumer holds the messages"));
            } else {
                finish();
            }
            return;
        }
        Map<Route.Target, List<Delivery>> byQueuePartition = new LinkedHashMap<>();
        received.forEach(each -> byQueuePartition
                .computeIfAbsent(targetFor(each, route), any -> new ArrayList<>())
                .add(each));
        received.clear();
        batches++;
        commitEach(byQueuePartition.entrySet().iterator(), () -> {
            if (batches == MAX_BATCHES) {
                finish();
            } else {
                engine.taken(CONSUMER, count);
                nextBatch(route);
            }
        });
    }

    /** The same for every transfer, which keeps the outbox's order. */
    private Route.Target targetFor(Delivery delivery, Route route) {
        if (!target.kind().isQueue() && delivery.partition() == QueueLayout.GATHERING_PARTITION) {
            return new Route.Target(target, engine.partitionOf(target));
        }
        int local = route.partitionSet().partitions().indexOf(delivery.partition());
        int own =
                local >= 0 ? local : delivery.partition() % route.partitionSet().size();
        return route.withOwnQueuePartition(own)
                .targetFor(target, delivery.groupId().orElse(""));
    }

    /** One transaction per target queue partition, whose partition decides it. */
    private void commitEach(Iterator<Map.Entry<Route.Target, List<Delivery>>> parts, Runnable done) {
        if (!parts.hasNext()) {
            done.run();
            return;
        }
        Map.Entry<Route.Target, List<Delivery>> part = parts.next();
        sendEach(part.getKey(), part.getValue().iterator(), () -> {
            LaneRangeSet sent = new LaneRangeSet();
            part.getValue().forEach(each -> sent.add(each.lane(), each.sequence()));
            engine.acknowledge(CONSUMER, true, sent.toList(), then(acknowledged -> {}));
            engine.commit(SESSION, then(committed -> commitEach(parts, done)));
        });
    }

    private void sendEach(Route.Target to, Iterator<Delivery> deliveries, Runnable done) {
        int partition = to.partition();
        while (deliveries.hasNext()) {
            Delivery next = deliveries.next();
            long sequence = lastSequences.merge(partition, 1L, Long::sum);
            if (next.chunks() > 0) {
                copyChunks(partition, sequence, next, 0, () -> {
                    send(to, sequence, next);
                    sendEach(to, deliveries, done);
                });
                return;
            }
            send(to, sequence, next);
        }
        if (!ended) {
            done.run();
        }
    }

    private void copyChunks(int partition, long sequence, Delivery delivery, int chunk, Runnable done) {
        if (chunk == delivery.chunks()) {
            done.run();
            return;
        }
        Completion<Nothing> stored = then(nothing -> copyChunks(partition, sequence, delivery, chunk + 1, done));
        engine.fetchChunk(
                CONSUMER,
                delivery.lane(),
                delivery.sequence(),
                chunk,
                then(bytes ->
                        engine.sendChunk(SESSION, partition, sequence, chunk, delivery.persistent(), bytes, stored)));
    }

    private void send(Route.Target to, long sequence, Delivery delivery) {
        long sentMs = delivery.timestampMs();
        Origin origin = new Origin(
                delivery.origin().destination(),
                delivery.origin().reason(),
                Optional.of(delivery.origin()
                        .identity()
                        .orElseGet(() -> new MessageIdentity(
                                delivery.logId(), delivery.producer(), delivery.producerSequence()))));
        SendRequest request = new SendRequest(
                SESSION,
                to.destination(),
                to.partition(),
                sequence,
                true,
                delivery.persistent(),
                delivery.sentPriority(),
                sentMs,
                Times.until(sentMs, delivery.expirationMs()),
                Times.until(sentMs, delivery.deliveryTimeMs()),
                delivery.groupId().orElse(""),
                delivery.chunks(),
                origin,
                subscription.isEmpty()
                        ? delivery.message()
                        : MessageEncoder.withProperty(delivery.message(), SubscriptionAddress.PROPERTY, subscription));
        engine.send(request, new SendCompletion() {
            @Override
            public void onConfirmed(ProducerIdentity identity) {
                // the commit decides
            }

            @Override
            public void onFailed(Failure failure) {
                fail(failure);
            }
        });
    }
}
