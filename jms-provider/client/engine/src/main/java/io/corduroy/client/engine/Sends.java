package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.ShareLayout;
import io.corduroy.protocol.Spread;
import io.corduroy.protocol.frame.ClientFrame.SendPiece;
import java.util.Optional;

/**
 * Queues sends at the session's producer on their partition, and opens the producer and destination if necessary.
 *
 * @param firstTurn differs per connection, so that single-session connections do not all send to one share
 */
record Sends(Uplink uplink, PendingRequests requests, Registry registry, ResourceOpener opener, long firstTurn) {

    void route(DestinationName name, boolean create, Completion<Route> completion) {
        opener.openDestination(name, create, completion.after(partition -> {
            DestinationState home = opener.destination(name, create);
            ShareLayout layout = opener.layoutOf(home);
            Spread placement = new Spread(layout.partitions().subList(0, layout.writable()));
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
        DestinationState home = opener.destination(request.destination().withShare(0), true);
        boolean relayed = request.origin().isElsewhere() && !home.name.kind().isQueue();
        // If the topic was gathered during this send, its home decides whether the send is still valid.
        boolean plain = (!home.isPartitioned() || home.isGathered() || relayed)
                && request.partition() == home.partition
                && request.destination().share() == 0;
        Optional<DestinationState> found = plain ? Optional.of(home) : share(home, request);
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

    /** The share for a message; empty if the sender's route is stale. */
    private Optional<DestinationState> share(DestinationState home, SendRequest request) {
        ShareLayout layout = opener.layoutOf(home);
        int share = layout.isExplicit()
                ? request.destination().share()
                : layout.partitions().indexOf(request.partition());
        boolean exists = share >= 0 && share < layout.writable() && layout.partitionOf(share) == request.partition();
        // On a stream the producer may choose the share.
        boolean isOfOthers = home.name.kind().isQueue()
                && !request.groupId().isEmpty()
                && layout.shareOfKey(home.name, request.groupId()) != share;
        return !exists || isOfOthers ? Optional.empty() : Optional.of(opener.share(home, share));
    }

    void sendChunk(int sessionId, SendPiece chunk, Completion<Nothing> completion) {
        int partition = chunk.partition();
        ProducerState producer = registry.session(sessionId).producer(partition);
        producer.add(new PendingChunk(chunk, completion));
        opener.open(producer);
        producer.pump(uplink, requests.isLive(partition));
    }
}
