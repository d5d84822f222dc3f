package io.corduroy.artemis;

import io.corduroy.artemis.wire.CoreRequest;
import io.corduroy.artemis.wire.CoreResponse;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.OutcomeJoiner;
import io.corduroy.gateway.UnsettledMessage;
import io.corduroy.protocol.value.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Opens, finds and closes a session's consumers. */
final class CoreConsumerTable {
    private final CoreSession session;
    private final Map<Long, CoreConsumer> open = new LinkedHashMap<>(2);
    private boolean started;

    CoreConsumerTable(CoreSession session) {
        this.session = session;
    }

    boolean isStarted() {
        return started;
    }

    void setStarted(boolean value) {
        started = value;
        open.values().forEach(CoreConsumer::grantCredit);
    }

    Optional<CoreConsumer> find(long id) {
        return Optional.ofNullable(open.get(id));
    }

    long countOf(String queue) {
        return open.values().stream().filter(each -> each.consumes(queue)).count();
    }

    /** Further input waits for the lookup of a restored consumer, because its credit follows at once. */
    void open(CoreRequest.CreateConsumer request) {
        Completion<CoreResponse> outcome =
                request.awaited() ? session.replies.response() : Completion.of(info -> {}, session::onRestoreFailed);
        Completion<QueueSource> found = outcome.after(source -> open(request, source, outcome));
        if (request.priority() != 0) {
            outcome.onFailed(CoreErrors.unsupported("consumer priority", "use an exclusive queue for a standby"));
        } else {
            session.queues.sourceOf(request, session.client.socket.holding(found));
        }
    }

    private void open(CoreRequest.CreateConsumer request, QueueSource source, Completion<CoreResponse> outcome) {
        long id = request.consumer();
        if (open.containsKey(id)) {
            outcome.onFailed(Failure.invalid("the session has a consumer " + id + " already"));
            return;
        }
        CoreConsumer consumer = new CoreConsumer(session, request);
        open.put(id, consumer);
        session.client.temporaries.onConsumerOpened(request.queue());
        consumer.attach(session.client
                .connection()
                .receiver(
                        source.target(),
                        request.browses(),
                        consumer,
                        Completion.of(done -> outcome.onDone(source.info()), failure -> {
                            open.remove(id, consumer);
                            session.client.temporaries.onConsumerFailed(request.queue());
                            outcome.onFailed(failure);
                        })));
    }

    /** An acknowledgment that matches nothing is usual after a failover, and its messages are delivered again. */
    void acknowledge(CoreRequest.Acknowledge request) {
        Completion<Nothing> outcome = request.awaited() ? session.replies.done() : Completion.ignored();
        CoreConsumer consumer = open.get(request.consumer());
        List<UnsettledMessage> messages =
                consumer == null ? List.of() : consumer.take(request.number(), request.individual());
        if (!request.individual()) {
            session.transactions.onRangeAcknowledged();
        }
        if (consumer != null && !messages.isEmpty()) {
            session.transactions.accept(consumer, messages, outcome);
        } else if (consumer != null && consumer.isRepeated(request.number())) {
            outcome.onDone(Nothing.NOTHING);
        } else {
            session.transactions.onUnknownDelivery();
            outcome.onFailed(Failure.refused(
                    ErrorCode.DELIVERY_UNKNOWN,
                    "the message is no longer assigned to this consumer, and is delivered again"));
        }
    }

    /** Returns the messages that are not acknowledged. */
    void returnHeld(boolean firstHasFailed, OutcomeJoiner returned) {
        open.values().forEach(each -> each.returnHeld(firstHasFailed, returned));
    }

    void close(long id, Completion<Nothing> completion) {
        OutcomeJoiner closed = new OutcomeJoiner();
        Optional.ofNullable(open.remove(id)).ifPresent(consumer -> consumer.close(closed.part()));
        session.client.temporaries.endUnusedShared(closed.part());
        closed.then(completion);
    }

    void closeAll(OutcomeJoiner closed) {
        List.copyOf(open.keySet()).forEach(id -> close(id, closed.part()));
    }

    void stopTransfers() {
        open.values().forEach(CoreConsumer::stopTransfer);
    }
}
