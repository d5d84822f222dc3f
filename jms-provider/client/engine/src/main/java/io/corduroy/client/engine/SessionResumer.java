package io.corduroy.client.engine;

import io.corduroy.client.engine.PendingRequest.Repetition;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame.Attached;
import io.corduroy.protocol.frame.ServerFrame.DestinationOpened;
import io.corduroy.protocol.frame.ServerFrame.ProducerOpened;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.transport.loop.Log;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;

/**
 * Restores this connection's state at a partition after each attach. Reopens destinations, if the broker has expired
 * the client, and producers. Then pipelines consumers with their claims, unconfirmed sends, queued requests and
 * Resumed.
 */
record SessionResumer(
        PendingRequests requests,
        ResourceRegistry registry,
        CreditController credits,
        ConsumerCloser ends,
        InterruptionReporter interruptions,
        EngineOutbox outbox) {

    private static final Log LOG = Log.of(SessionResumer.class);

    private static final Failure ROLLED_BACK = Failure.refused(
            ErrorCode.TRANSACTION_ROLLED_BACK,
            "the connection was lost for so long that the broker rolled the transaction back; retry the transaction");

    void attach(PartitionAttachment attachment) {
        attachment.onAttaching();
        interruptions.onAttaching(attachment);
        requests.sendNow(new PendingRequest(
                attachment.partition,
                Repetition.PER_LINK,
                id -> new ClientFrame.Attach(
                        attachment.partition,
                        id,
                        attachment.client(),
                        true,
                        Optional.of(registry.seenOf(attachment.partition))),
                response -> {
                    if (response instanceof Attached attached) {
                        onAttached(attachment, attached);
                    }
                },
                failure -> onAttachFailed(attachment, failure)));
    }

    private void onAttachFailed(PartitionAttachment attachment, Failure failure) {
        LOG.debug("cannot attach: partition={} reason={}", attachment.partition, failure);
        interruptions.onSettled(attachment.partition);
        attachment.takeWaiting().forEach(request -> request.onFailed(failure));
        attachment.onDetached(List.of());
        registry.producersOn(attachment.partition).forEach(producer -> producer.failAll(failure));
        for (DestinationState destination : registry.destinationsOn(attachment.partition)) {
            if (!destination.waiting.isEmpty()) {
                destination.onFailed(failure);
            }
        }
    }

    private void onAttached(PartitionAttachment attachment, Attached attached) {
        if (attached.known() && attached.client() != attachment.client()) {
            forgetDestinations(attachment.partition); // its first attachment was never committed
        } else if (!attached.known() && attachment.client() != 0 && !attachment.wasEverLive()) {
            forgetDestinations(attachment.partition); // it has expired during its first restoration
        }
        attachment.onRestoring(attached.client());
        boolean forgotten = attachment.wasEverLive() && !attached.known();
        if (forgotten) {
            registry.consumersOn(attachment.partition).forEach(ConsumerState::onClientExpired);
        }
        if (attachment.onEpoch(attached.epoch())) {
            LOG.info("partition epoch changed: partition={} epoch={}", attachment.partition, attached.epoch());
            registry.onEpochChanged(attachment.partition);
            interruptions.onEpochChanged(attachment.partition);
            dropOvertaken(attachment.partition);
            for (ConsumerState consumer : registry.consumersOn(attachment.partition)) {
                outbox.onVanished(
                        consumer.id(), each -> consumer.isFromHere(each) && consumer.isTransient(each.lane()));
            }
        }
        if (forgotten) {
            LOG.debug("attached as a new client: partition={}", attachment.partition);
            interruptions.onClientExpired(attachment.partition);
            discardExpiredState(attachment);
        }
        for (ProducerState producer : registry.producersOn(attachment.partition)) {
            if (producer.state != ProducerState.State.CLOSED) {
                producer.state = ProducerState.State.OPENING;
                openDuringRestore(attachment, producer);
            }
        }
        for (DestinationState destination : destinationsToReopen(attachment)) {
            openDuringRestore(attachment, destination);
        }
        if (!attachment.hasPendingResponses()) {
            goLive(attachment);
        }
    }

    /**
     * Drops buffered transient messages that have a group. They cannot be claimed, so their groups may have moved to
     * other consumers. NON_PERSISTENT messages may be lost when a broker fails (Jakarta Messaging 3.1, 3.4.10), but
     * must not be overtaken in their group.
     */
    private void dropOvertaken(int partition) {
        for (ConsumerState consumer : registry.consumersOn(partition)) {
            if (!consumer.canLoseGroups()) {
                continue;
            }
            List<LaneRange> dropped = outbox.drop(
                    consumer.id(),
                    delivery -> consumer.isFromHere(delivery)
                            && !delivery.persistent()
                            && delivery.groupId().isPresent());
            consumer.onDropped(PartitionedSequence.inLanes(dropped));
            if (!dropped.isEmpty()) {
                LOG.warn(
                        "NON_PERSISTENT messages of groups are lost, since the broker has restarted: destination={} which={}",
                        consumer.destination.name,
                        dropped);
            }
        }
    }

    /** Opens a producer as a part of a running restoration, which then waits for it. */
    void openDuringRestore(PartitionAttachment attachment, ProducerState producer) {
        if (attachment.isRestoring()) {
            attachment.onRestoreRequested();
            openProducer(producer, () -> onRestoreResponse(attachment));
        }
    }

    /** The same for a destination. */
    void openDuringRestore(PartitionAttachment attachment, DestinationState destination) {
        if (attachment.isRestoring()) {
            attachment.onRestoreRequested();
            openDestination(destination, () -> onRestoreResponse(attachment));
        }
    }

    /** Discards the state that expired with this client: transactions, deliveries, temporary destinations. */
    private void discardExpiredState(PartitionAttachment attachment) {
        int partition = attachment.partition;
        attachment.onClientExpired();
        for (SessionState session : registry.sessions()) {
            session.openTransactions().stream()
                    .filter(tx -> tx.hasBegunOn(partition))
                    .forEach(tx -> tx.setRollbackOnly(ROLLED_BACK));
        }
        attachment
                .takeWaiting(request -> request.repetition() == Repetition.OF_TRANSACTION)
                .forEach(work -> work.onFailed(ROLLED_BACK));
        for (PendingRequest decision : attachment.takeWaiting(request -> request.repetition() == Repetition.DECISION)) {
            decision.onFailed(
                    decision.wasSent()
                            ? Failure.outcomeUnknown("the connection was lost during the commit for so long that the"
                                    + " broker no longer knows this session; whether the transaction was committed is"
                                    + " not known")
                            : ROLLED_BACK);
        }
        for (ConsumerState consumer : registry.consumersOn(partition)) {
            consumer.onRevoked(PartitionedSequence.inLanes(outbox.revoke(consumer.id(), consumer::isFromHere)));
        }
        forgetDestinations(partition);
    }

    private void forgetDestinations(int partition) {
        for (DestinationState destination : registry.destinationsOn(partition)) {
            destination.state = DestinationState.State.CLOSED;
        }
        registry.producersOn(partition)
                .forEach(producer -> producer.destinationsInUse().forEach(DestinationState::invalidate));
        outbox.forgetRoutes(partition); // the broker gathers topics without asking a client that it does not know
    }

    private Set<DestinationState> destinationsToReopen(PartitionAttachment attachment) {
        Set<DestinationState> needed = registry.destinationsInUseOn(attachment.partition);
        for (DestinationState destination : registry.destinationsOn(attachment.partition)) {
            if (destination.state == DestinationState.State.OPENING
                    || !destination.waiting.isEmpty()
                    || (destination.create && destination.name.kind().isTemporary())) {
                needed.add(destination);
            }
        }
        needed.removeIf(DestinationState::isOpen);
        return needed;
    }

    private void onRestoreResponse(PartitionAttachment attachment) {
        if (attachment.onRestoreResponse()) {
            goLive(attachment);
        }
    }

    private void goLive(PartitionAttachment attachment) {
        int partition = attachment.partition;
        boolean awaited = attachment.isAwaited();
        for (ConsumerState consumer : registry.consumersOn(partition)) {
            if (consumer.state != ConsumerState.State.OPENING) {
                reopen(consumer);
            }
        }
        // Not live yet, so a commit triggered by the last send is queued behind the acknowledgments.
        for (ProducerState producer : registry.producersOn(partition)) {
            if (producer.isOpen()) {
                producer.repeat(requests.uplink);
                producer.pump(requests.uplink, true);
            }
        }
        boolean wasAway = attachment.wasEverLive();
        attachment.onLive();
        attachment.takeWaiting().forEach(requests::submit);
        registry.producersOn(partition)
                .forEach(producer -> producer.pump(requests.uplink, true)); // sends queued meanwhile
        if (awaited) {
            requests.sendNow(new PendingRequest(
                    partition,
                    Repetition.PER_LINK,
                    id -> new ClientFrame.Resumed(partition, id),
                    response -> interruptions.onSettled(partition),
                    failure -> {
                        if (failure.kind() != Failure.Kind.CLOSED) {
                            LOG.warn("the broker did not accept the resumption: {}", failure);
                        }
                        interruptions.onSettled(partition);
                    }));
        }
        // Only after all claims, or the broker could dispatch one consumer's messages to another.
        registry.consumersOn(partition).forEach(consumer -> credits.grantAll(consumer.id(), true));
        if (wasAway) {
            registry.destinationsOn(partition).stream()
                    .filter(each -> each.isHome() && each.isStream())
                    .forEach(home -> requests.submit(layoutRequest(home, Completion.ignored())));
        }
        requests.uplink.onServed(partition);
    }

    /** Reads a stream's layout again, without interrupting its use. */
    PendingRequest layoutRequest(DestinationState home, Completion<Nothing> completion) {
        return new PendingRequest(
                home.partition,
                Repetition.REPEATED,
                id -> new ClientFrame.OpenDestination(home.partition, id, home.name, false),
                response -> {
                    if (response instanceof DestinationOpened opened && opened.destinationId() == home.id) {
                        home.onSettings(opened.settings());
                    } else {
                        home.invalidate();
                    }
                    completion.onDone(Nothing.NOTHING);
                },
                completion::onFailed);
    }

    private void reopen(ConsumerState consumer) {
        if (!consumer.destination.isOpen()) {
            ends.onLost(
                    consumer,
                    Failure.refused(
                            ErrorCode.DESTINATION_UNKNOWN,
                            consumer.destination.name + " was deleted while the connection was lost"));
            return;
        }
        requests.sendNow(new PendingRequest(
                consumer.partition(),
                Repetition.PER_LINK,
                id -> openFrame(consumer, id),
                response -> {},
                failure -> ends.onLost(consumer, failure.naming(consumer.destination.name))));
        reportLastSeen(consumer);
        reportReleased(consumer);
        if (consumer.state == ConsumerState.State.CLOSED) {
            report(
                    consumer,
                    "close",
                    id -> new ClientFrame.CloseConsumer(
                            consumer.partition(), id, consumer.wireId(), consumer.claimsExcept(List.of())));
        }
    }

    /**
     * Tells a new leader how far a consumer has got, so that it sends earlier messages to a competitor. A release of messages that
     * the consumer does not hold changes nothing else, in any protocol version.
     */
    private void reportLastSeen(ConsumerState consumer) {
        List<LaneRange> last = consumer.lastSeen();
        if (consumer.takesDeliveries() && !last.isEmpty()) {
            report(
                    consumer,
                    "progress",
                    id -> new ClientFrame.Release(
                            consumer.partition(), id, consumer.spec.sessionId(), consumer.wireId(), true, last));
        }
    }

    /** Tells a new leader which of those earlier messages the consumer would still get in order. */
    private void reportReleased(ConsumerState consumer) {
        List<LaneRange> released = consumer.released();
        if (consumer.takesDeliveries() && !released.isEmpty()) {
            report(
                    consumer,
                    "releases",
                    id -> ClientFrame.Release.report(consumer.partition(), id, consumer.wireId(), released));
        }
    }

    private void report(ConsumerState consumer, String what, LongFunction<ClientFrame.Command> frame) {
        requests.sendNow(new PendingRequest(
                consumer.partition(),
                Repetition.PER_LINK,
                frame,
                response -> {},
                failure -> LOG.debug("cannot report the {} of consumer {}: {}", what, consumer.id(), failure)));
    }

    ClientFrame.OpenConsumer openFrame(ConsumerState consumer, long requestId) {
        ConsumerSpec spec = consumer.spec;
        return new ClientFrame.OpenConsumer(
                consumer.partition(),
                requestId,
                consumer.wireId(),
                spec.sessionId(),
                consumer.destination.id,
                spec.subscription(),
                spec.selector(),
                consumer.creditToOpenWith(consumer.state == ConsumerState.State.OPENING && credits.isFlowing(consumer)),
                spec.mode(),
                consumer.isBrowser() ? List.of() : consumer.claims(),
                optionsOf(consumer));
    }

    private Map<String, String> optionsOf(ConsumerState consumer) {
        ConsumerOptions options = credits.bytes.withLimit(consumer, consumer.spec.options());
        boolean opening = consumer.state == ConsumerState.State.OPENING;
        if (opening
                && consumer.window.extended
                && consumer.destination.isWildcard()
                && !consumer.spec.subscription().kind().isDurable()) {
            options = options.withExtendsWildcard();
        }
        if (!opening && consumer.competes() && !consumer.hasGranted()) {
            options = options.withNoCreditYet();
        }
        if (!opening
                && consumer.spec.subscription().kind().isDurable()
                && !consumer.destination.name.kind().isQueue()) {
            options = options.withReopens();
        }
        List<LaneRange> seenClaims = consumer.seenClaims();
        if (!seenClaims.isEmpty()) {
            options = options.withSeenClaims(seenClaims);
        }
        return options.map();
    }

    void openDestination(DestinationState destination, Runnable afterwards) {
        destination.state = DestinationState.State.OPENING;
        requests.sendNow(new PendingRequest(
                destination.partition,
                Repetition.PER_LINK,
                id -> new ClientFrame.OpenDestination(
                        destination.partition,
                        id,
                        destination.storedName,
                        destination.create,
                        destination.settingsForQueuePartition(),
                        destination.isSpare),
                response -> {
                    if (response instanceof DestinationOpened opened) {
                        if (destination.isReplacedBy(opened.destinationId())) {
                            registry.consumersOn(destination.partition).stream()
                                    .filter(consumer -> consumer.destination == destination)
                                    .forEach(ConsumerState::onDestinationReplaced);
                        }
                        destination.onOpened(opened.destinationId(), opened.settings());
                    } else {
                        destination.onFailed(PendingRequests.unexpected(response));
                    }
                    afterwards.run();
                },
                failure -> {
                    for (ProducerState producer : registry.producersOn(destination.partition)) {
                        producer.onDestinationFailed(destination, failure);
                    }
                    destination.onFailed(failure);
                    afterwards.run();
                }));
    }

    void openProducer(ProducerState producer, Runnable afterwards) {
        requests.sendNow(new PendingRequest(
                producer.partition,
                Repetition.PER_LINK,
                id -> new ClientFrame.OpenProducer(
                        producer.partition,
                        id,
                        producer.sessionId,
                        producer.identity().number()),
                response -> {
                    if (response instanceof ProducerOpened opened) {
                        onProducerOpened(producer, opened);
                    } else {
                        producer.failAll(PendingRequests.unexpected(response));
                    }
                    afterwards.run();
                },
                failure -> {
                    producer.state = ProducerState.State.CLOSED;
                    producer.failAll(failure);
                    afterwards.run();
                }));
    }

    private void onProducerOpened(ProducerState producer, ProducerOpened opened) {
        ProducerIdentity identity = new ProducerIdentity(registry.logIdOf(producer.partition), opened.producer());
        boolean changed = producer.onOpened(identity);
        registry.onProducerNumber(producer);
        if (changed) {
            outbox.onProducerOpened(producer.sessionId, producer.partition, identity);
        }
        List<Completion<ProducerIdentity>> waiters = List.copyOf(producer.opening);
        producer.opening.clear();
        waiters.forEach(completion -> completion.onDone(identity));
    }
}
