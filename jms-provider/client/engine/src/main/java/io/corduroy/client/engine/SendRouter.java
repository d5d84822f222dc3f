package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.PartitionSet;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.frame.ClientFrame.SendChunk;
import io.corduroy.protocol.value.ErrorCode;
import java.util.Optional;

/**
 * Queues sends at the session's producer on their partition, and opens the producer and destination if necessary.
 *
 * @param firstTurn differs per connection, so that single-session connections do not all send to one queue partition
 */
record SendRouter(
        BootstrapLink uplink,
        PendingRequests requests,
        ResourceRegistry registry,
        ResourceOpener opener,
        long firstTurn) {

    void route(DestinationName name, boolean create, Completion<Route> completion) {
        opener.openDestination(name, create, completion.after(partition -> {
            DestinationState home = opener.destination(name, create);
            QueueLayout layout = opener.layoutOf(home);
            PartitionSet placement = new PartitionSet(layout.partitions().subList(0, layout.writable()));
            int own = Math.floorMod(firstTurn + home.nextTurn(), placement.size());
            completion.onDone(new Route(placement, layout.partitionOf(own), own, layout.isExplicit()));
        }));
    }

    void openProducer(int sessionId, int partition, Completion<ProducerIdentity> completion) {
        ProducerState producer = registry.session(sessionId).producer(partition);
        if (producer.isOpen()) {
            completion.onDone(producer.identity());
        } else {
            producer.opening.add(completion);
            opener.open(producer);
        }
    }

    void send(SendRequest request, SendCompletion completion) {
        SessionState session = registry.session(request.sessionId());
        DestinationState home = opener.destination(request.destination().withQueuePartition(0), true);
        boolean relayed = request.origin().isElsewhere() && !home.name.kind().isQueue();
        // If the topic was gathered during this send, its home decides whether the send is still valid.
        boolean plain = (!home.isPartitioned() || home.isGathered() || relayed)
                && request.partition() == home.partition
                && request.destination().queuePartition() == 0;
        Optional<DestinationState> found = plain ? Optional.of(home) : queuePartition(home, request);
        if (found.isEmpty()) {
            Failure failure = Failure.refused(
                    ErrorCode.DESTINATION_UNKNOWN,
                    request.destination() + " was recreated and has different partitions; send again");
            if (request.transacted()) {
                session.transaction().onFailedAt(request.partition(), failure);
            }
            completion.onFailed(failure);
            return;
        }
        DestinationState destination = found.get();
        Optional<TransactionState> tx = request.transacted() ? Optional.of(session.transaction()) : Optional.empty();
        if (tx.isPresent()) {
            tx.get().part(request.partition()).sends++;
            if (request.origin().isElsewhere()) {
                // The target commits before the source deletes the messages, so the next forwarded batch cannot
                // overtake this one.
                tx.get().decideAt(request.partition());
            }
        }
        ProducerState producer = session.producer(request.partition());
        producer.add(new PendingSend(request, destination, tx, completion, opener));
        opener.open(destination);
        opener.open(producer);
        producer.pump(uplink, requests.isLive(request.partition()));
    }

    /** The queue partition for a message; empty if the sender's route is stale. */
    private Optional<DestinationState> queuePartition(DestinationState home, SendRequest request) {
        QueueLayout layout = opener.layoutOf(home);
        int queuePartition = layout.isExplicit()
                ? request.destination().queuePartition()
                : layout.partitions().indexOf(request.partition());
        boolean exists = queuePartition >= 0
                && queuePartition < layout.writable()
                && layout.partitionOf(queuePartition) == request.partition();
        // On a stream the producer may choose the queue partition.
        boolean isOfOthers = home.name.kind().isQueue()
                && !request.groupId().isEmpty()
                && layout.queuePartitionOfKey(home.name, request.groupId()) != queuePartition;
        return !exists || isOfOthers ? Optional.empty() : Optional.of(opener.queuePartition(home, queuePartition));
    }

    void sendChunk(int sessionId, SendChunk chunk, Completion<Nothing> completion) {
        int partition = chunk.partition();
        ProducerState producer = registry.session(sessionId).producer(partition);
        producer.add(new PendingChunk(chunk, completion));
        opener.open(producer);
        producer.pump(uplink, requests.isLive(partition));
    }
}
