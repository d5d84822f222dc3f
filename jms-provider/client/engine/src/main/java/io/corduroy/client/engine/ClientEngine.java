package io.corduroy.client.engine;

import io.corduroy.client.engine.PendingRequest.Repetition;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.BranchEntry;
import io.corduroy.protocol.frame.ServerFrame.Rows;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.WireFeature;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The protocol state of one connection: its open resources, its requests in flight, and their resumption after a link
 * is lost or a leader changes.
 *
 * <p>Not thread-safe; all work happens on the caller's thread. Time is an argument, effects go to the
 * {@link EngineOutbox} and results to {@link Completion}s. Requests made without a link wait for the next one. After
 * the reconnect timeout they fail with {@link Failure.Kind#CONNECTION_LOST}, as does every later request.
 *
 * <p>The calls of one session take effect in order. Acknowledgments and credit are batched until {@link #onTurnEnd()}.
 *
 * <p>This class is a facade for the application's calls. {@link ConnectionEngine} has those of the I/O side.
 */
public final class ClientEngine extends ConnectionEngine {

    private final boolean internal;
    private final SessionOpener sessions;
    private final SendRouter sends;
    private final StreamConsumers streams;
    private final LocalCommitter commits;
    private final BranchSessions branches;

    /**
     * Creates an engine that does nothing before {@link #open}.
     *
     * @param random for jitter
     */
    public ClientEngine(EngineConfig config, EngineOutbox outbox, RandomGenerator random) {
        super(config, outbox, random);
        internal = config.instance().isInternal();
        sessions = new SessionOpener(outbox, requests, registry, opener, acknowledgments);
        sends = new SendRouter(
                uplink, requests, registry, opener, config.instance().hashCode());
        streams = new StreamConsumers(registry, opener, consumers, outbox);
        commits = new LocalCommitter(requests, registry, acknowledgments);
        branches = new BranchSessions(commits, registry, opener, acknowledgments);
    }

    /** The name prefix of an instance's temporary destinations. It resolves those of others but never creates them. */
    public static String temporaryPrefix(ClientInstanceId instance) {
        return instance + "-";
    }

    /** Starts delivery: grants credit to all present and future consumers. */
    public void start() {
        registry.startFlowing();
        streams.start();
        credits.onStarted();
        registry.consumers().forEach(consumer -> credits.grant(consumer, true));
    }

    /** Like {@link #start}, for a caller that passes on another client's credit with {@link #demand}. */
    public void startOnDemand() {
        consumers.onDemand = true;
        start();
    }

    /**
     * Like {@link #taken}, and limits the prefetch. Granted credit stays. Without competitors, each queue partition may
     * exceed the limit by one.
     */
    public void demand(int consumerId, int taken, int limit) {
        consumers.demand(consumerId, limit);
        if (limit > 0) {
            streams.reader(consumerId).ifPresent(offsets -> offsets.setSuspended(false));
        }
        taken(consumerId, taken);
    }

    /** Undoes the shrinking of a slow consumer's window, up to the size that it opened with. */
    public void restoreWindow(int consumerId) {
        consumers.restoreWindow(consumerId);
    }

    /** Lets the next {@link #demand} ask for this many more messages even if the prefetch is full. */
    public void keepRoom(int consumerId, int count) {
        consumers.keepRoom(consumerId, count);
    }

    /** Has the broker recall a consumer's credit and prefetch. It gets no more before the next {@link #demand}. */
    public void suspend(int consumerId, Completion<Nothing> completion) {
        if (!life.failsAtOnce(completion)) {
            consumers.demand(consumerId, 0);
            streams.reader(consumerId).ifPresent(offsets -> offsets.setSuspended(true));
            credits.awaitSuspension(credits.suspend(registry.queuePartitions(consumerId)), completion);
        }
    }

    /** Stops delivery: until {@link #start}, consumers that may have competitors prefetch nothing. */
    public void stop() {
        credits.onStopped();
    }

    /** Like {@link #stop()}. Completes when the broker dispatches nothing more to those consumers, and never fails. */
    public void stop(Completion<Nothing> completion) {
        credits.awaitSuspension(credits.onStopped(), completion);
    }

    // Sessions and destinations. One thread may close a session while another uses it.

    private boolean failsWithout(int sessionId, Completion<?> completion) {
        if (life.failsAtOnce(completion)) {
            return true;
        }
        boolean open = registry.isOpen(sessionId);
        if (!open) {
            completion.onFailed(Failure.sessionClosed());
        }
        return !open;
    }

    /** Opens a session without contacting the broker. */
    public void openSession(int sessionId) {
        sessions.open(sessionId);
    }

    /**
     * Limits how long a closing session's sends wait under the overflow policy {@code block}. After that the broker
     * stores them beyond the destination's limit. A later call can only shorten the wait.
     *
     * @param maxWaitMs 1 or more
     */
    public void limitBlocking(int sessionId, int maxWaitMs) {
        registry.findSession(sessionId).ifPresent(session -> blockedSends.limitWait(session, maxWaitMs));
    }

    /**
     * Has the sends that are blocked now stored beyond their destination's limit, so that they leave memory; see {@link
     * SendCompletion#onExceedingLimit}.
     */
    public void storeBlockedSends() {
        blockedSends.storeAll();
    }

    /**
     * Makes a session's open transaction rollback-only if one of its sends is blocked.
     *
     * @param evenIfSent whether to do so for any unconfirmed send
     */
    public void giveUpTransaction(int sessionId, boolean evenIfSent, Failure why) {
        giveUp(sessionId, SessionState::openTransaction, evenIfSent, why);
    }

    /** Makes a session's commit roll back if it waits for a blocked send. */
    public void giveUpCommit(int sessionId, Failure why) {
        giveUp(sessionId, SessionState::endedTransaction, false, why);
    }

    /** The same for the prepare or one-phase commit of work in a branch. */
    public void giveUpBranch(int sessionId, int work, Failure why) {
        giveUp(sessionId, session -> session.branchWork(work), false, why);
    }

    private void giveUp(
            int sessionId, Function<SessionState, Optional<TransactionState>> which, boolean evenIfSent, Failure why) {
        registry.findSession(sessionId)
                .ifPresent(session ->
                        which.apply(session).ifPresent(tx -> blockedSends.giveUp(session, tx, evenIfSent, why)));
    }

    /**
     * Makes a session's sends fail with {@code RESOURCE_EXHAUSTED} instead of waiting under the policy {@code block}.
     */
    public void failBlockedSends(int sessionId) {
        registry.findSession(sessionId).ifPresent(session -> session.failsBlockedSends = true);
    }

    /**
     * Closes a session whose consumers are closed: rolls back its transaction and releases the messages it holds.
     * Completes once its acknowledgments are durable too.
     */
    public void closeSession(int sessionId, Completion<Nothing> completion) {
        if (!failsWithout(sessionId, completion)) {
            streams.onSessionClosed(sessionId);
            sessions.close(sessionId, completion);
        }
    }

    /**
     * Resolves a destination.
     *
     * @param create create it if it is missing and that is allowed; this connection then owns a temporary one
     * @param completion receives the destination's log partition
     */
    public void openDestination(DestinationName name, boolean create, Completion<Integer> completion) {
        if (!life.failsAtOnce(completion)) {
            opener.openDestination(name, create, completion);
        }
    }

    /**
     * Creates a temporary destination under a name of the caller's choice, which this connection then owns. A failure
     * leaves no state, so the call can be repeated.
     *
     * @param completion receives the log partition; fails with {@link ErrorCode#IN_USE} while another client owns the name
     */
    public void createTemporary(DestinationName name, Completion<Integer> completion) {
        if (!life.failsAtOnce(completion)) {
            opener.createTemporary(name, completion);
        }
    }

    /** Creates a temporary destination ahead of its use. Its record waits for another one's fsync. */
    public void createSpare(DestinationName name, Completion<Integer> completion) {
        if (!life.failsAtOnce(completion)) {
            opener.destination(name, true).isSpare = true;
            opener.openDestination(name, true, completion);
        }
    }

    /** Deletes a temporary destination. Completes when it takes no more messages, which may be before the deletion is durable. */
    public void deleteTemporary(DestinationName name, Completion<Nothing> completion) {
        if (!life.failsAtOnce(completion)) {
            opener.deleteTemporary(name, partitionOf(name), completion);
        }
    }

    /** Resolves a queue again and creates its missing queue partitions. */
    public void openQueuePartitions(DestinationName queue, Completion<Nothing> completion) {
        if (!life.failsAtOnce(completion)) {
            // A server's client must not bring back a destination that has just been deleted.
            opener.openQueuePartitions(queue, !internal || TopicPattern.isWildcardTopic(queue), completion);
        }
    }

    /** Removes a deleted destination from the cache. */
    public void forgetDestination(DestinationName name) {
        registry.forget(name);
    }

    /** Resolves a destination again at its next use: it may have been deleted and re-created. */
    public void invalidateDestination(DestinationName name) {
        registry.invalidate(name);
    }

    // Producing

    /**
     * Resolves the route of a session's messages to a destination. Call it once per session and destination, and again
     * after a send fails with {@link ErrorCode#DESTINATION_UNKNOWN}.
     *
     * @param create as with {@link #openDestination}
     */
    public void route(int sessionId, DestinationName name, boolean create, Completion<Route> completion) {
        if (!failsWithout(sessionId, completion)) {
            sends.route(name, create, completion);
        }
    }

    /** Registers a session as a producer on a partition. The producer number is part of its message IDs. */
    public void openProducer(int sessionId, int partition, Completion<ProducerIdentity> completion) {
        if (!failsWithout(sessionId, completion)) {
            sends.openProducer(sessionId, partition, completion);
        }
    }

    /**
     * Asks whether a queue partition has room; see {@link ClientFrame.CheckRoom}. The session can wait in the line if
     * it is a producer on that partition.
     */
    public void checkRoom(int sessionId, Route.Target target, Completion<Nothing> completion) {
        if (!failsWithout(sessionId, completion)) {
            int partition = target.partition();
            ProducerState producer = registry.session(sessionId).producers.get(partition);
            opener.submit(
                    partition,
                    Repetition.REPEATED,
                    id -> new ClientFrame.CheckRoom(
                            partition,
                            id,
                            producer != null && producer.isOpen()
                                    ? producer.identity().number()
                                    : 0,
                            target.destination()),
                    completion);
        }
    }

    /** Whether a destination has been opened, and is not known to have changed since. */
    public boolean isOpen(DestinationName name) {
        DestinationState home = registry.findHome(name);
        return home != null && home.isOpen();
    }

    /** Whether a partition's leader is known to lack a feature. */
    public boolean lacks(int partition, WireFeature feature) {
        return opener.lacks(partition, feature);
    }

    /**
     * Sends a message, and resends it after a link loss until it is confirmed or rejected. The caller limits the number
     * of sends in flight.
     */
    public void send(SendRequest request, SendCompletion completion) {
        Optional<Failure> end = life.end();
        if (end.isPresent()) {
            completion.onFailed(end.get());
        } else if (!registry.isOpen(request.sessionId())) {
            completion.onFailed(Failure.sessionClosed());
        } else {
            sends.send(request, completion);
        }
    }

    /**
     * Sends a chunk of a large body ahead of the message.
     *
     * @param completion completes when it is stored
     */
    public void sendChunk(
            int sessionId,
            int partition,
            long sequence,
            int chunk,
            boolean persistent,
            ByteBuffer bytes,
            Completion<Nothing> completion) {
        if (!failsWithout(sessionId, completion)) {
            sends.sendChunk(
                    sessionId, new ClientFrame.SendChunk(partition, 0, sequence, chunk, persistent, bytes), completion);
        }
    }

    // Consuming

    /** Opens a consumer. Deliveries go to {@link EngineOutbox#deliver} and can begin before the completion. */
    public void openConsumer(ConsumerSpec spec, Completion<Nothing> completion) {
        if (!failsWithout(spec.sessionId(), completion)) {
            streams.open(spec, completion);
        }
    }

    /** Asks for one message, for a consumer without prefetch. */
    public void pull(int consumerId) {
        consumers.pull(consumerId);
        streams.reader(consumerId).ifPresent(OffsetReader::pull);
    }

    /** Reports that the application waits for messages on a consumer whose credit was recalled. */
    public void wanted(int consumerId) {
        consumers.wanted(consumerId);
    }

    /** Reports that the application is about to get a redelivery; returns whether the broker is notified. */
    public boolean processing(Delivery delivery) {
        return life.end().isEmpty() && !delivery.readByOffset() && credits.reportProcessing(delivery);
    }

    /** How to send receipts for the messages from the same source as a delivery; empty if that is not possible now. */
    public Optional<ReceiptRoute> receiptRouteOf(Delivery delivery) {
        return life.end().isEmpty() ? credits.receiptRouteOf(delivery) : Optional.empty();
    }

    /** Ends a pull: later deliveries to a consumer without prefetch are released unseen. */
    public void endPull(int consumerId) {
        consumers.endPull(consumerId);
        streams.reader(consumerId).ifPresent(OffsetReader::endPull);
    }

    /** Reports that the application has taken messages from the prefetch buffer. */
    public void taken(int consumerId, int count) {
        consumers.taken(consumerId, count);
        streams.reader(consumerId).ifPresent(offsets -> offsets.taken(count));
    }

    /** The same, and lets the window shrink to what the application uses. Report within about 10 ms. */
    public void taken(int consumerId, int count, long nowMs) {
        consumers.taken(consumerId, count, nowMs);
        streams.reader(consumerId).ifPresent(offsets -> offsets.taken(count));
    }

    /** Completes when the broker has delivered all messages available now, within the credit. */
    public void drain(int consumerId, Completion<Nothing> completion) {
        if (!life.failsAtOnce(completion)) {
            streams.reader(consumerId)
                    .ifPresentOrElse(
                            offsets -> offsets.drain(completion), () -> consumers.drain(consumerId, completion));
        }
    }

    /**
     * Acknowledges deliveries of one consumer. Batched until the end of the turn, and retried until confirmed.
     *
     * @param transacted as a part of the session's transaction
     * @param completion completes when durable; fails with {@link ErrorCode#DELIVERY_UNKNOWN} if a long disconnect has
     *     moved some of the messages to other consumers, in which case those are not acknowledged
     */
    public void acknowledge(
            int consumerId, boolean transacted, List<LaneRange> ranges, Completion<Nothing> completion) {
        if (!life.failsAtOnce(completion) && !streams.acknowledges(consumerId, completion)) {
            acknowledgments.acknowledgeThrough(
                    AcknowledgmentBatcher.OWN_SESSION, consumerId, transacted, ranges, completion);
        }
    }

    /**
     * Like {@link #acknowledge}, but through a given session of this connection: the acknowledgment joins that
     * session's transaction, and its close waits for it. It is the consumer's own session, except for application
     * server sessions that get their messages from a connection consumer (Jakarta Messaging 3.1, 11.2).
     */
    public void acknowledgeThrough(
            int sessionId, int consumerId, boolean transacted, List<LaneRange> ranges, Completion<Nothing> completion) {
        if (!failsWithout(sessionId, completion) && !streams.acknowledges(consumerId, completion)) {
            acknowledgments.acknowledgeThrough(sessionId, consumerId, transacted, ranges, completion);
        }
    }

    /**
     * Releases deliveries. Seen ones count as delivered. Release unseen ones only if expired: later ones could overtake
     * them.
     */
    public void release(int consumerId, boolean seen, List<LaneRange> ranges, Completion<Nothing> completion) {
        if (!life.failsAtOnce(completion) && !streams.releases(consumerId, seen, ranges, completion)) {
            releases.release(
                    consumerId,
                    seen ? DeliveryReleaser.Reason.SEEN : DeliveryReleaser.Reason.UNWANTED,
                    ranges,
                    completion);
        }
    }

    /**
     * Sends seen deliveries where they would go at the delivery limit, even if there is none. The consumer's other
     * messages are unaffected. As with {@link #acknowledge}, credit comes from {@link #taken}.
     */
    public void deadLetter(int consumerId, List<LaneRange> ranges, Completion<Nothing> completion) {
        if (!life.failsAtOnce(completion) && !streams.acknowledges(consumerId, completion)) {
            releases.release(consumerId, DeliveryReleaser.Reason.DEAD, ranges, completion);
        }
    }

    /** Releases deliveries without counting them. Competitors get them even if they have received later ones. */
    public void decline(int consumerId, List<LaneRange> ranges, Completion<Nothing> completion) {
        if (!life.failsAtOnce(completion) && !streams.releases(consumerId, false, ranges, completion)) {
            releases.release(consumerId, DeliveryReleaser.Reason.DECLINED, ranges, completion);
        }
    }

    /**
     * Has held messages flagged as redelivered, without counting a delivery. Release them only when this is done, or a new leader
     * could take them for unseen.
     *
     * @param ranges not empty
     */
    public void flag(int consumerId, List<LaneRange> ranges, Completion<Nothing> completion) {
        if (!life.failsAtOnce(completion) && !streams.acknowledges(consumerId, completion)) {
            releases.note(ClientFrame.Release::flag, consumerId, ranges, completion);
        }
    }

    /** Tells {@code queue diagnose} that held messages are too large for a gateway's client. */
    public void reportTooLarge(int consumerId, List<LaneRange> ranges) {
        Completion<Nothing> ignored = Completion.ignored();
        if (!life.failsAtOnce(ignored)) {
            releases.note(ClientFrame.Release::tooLarge, consumerId, ranges, ignored);
        }
    }

    /** Releases a closed consumer's seen messages. They count as delivered, but are not delayed or dead-lettered. */
    public void releaseClosed(int consumerId, List<LaneRange> ranges, Completion<Nothing> completion) {
        if (!life.failsAtOnce(completion) && !streams.releases(consumerId, true, ranges, completion)) {
            releases.release(consumerId, DeliveryReleaser.Reason.CLOSED, ranges, completion);
        }
    }

    /**
     * Closes a consumer. Its session can still acknowledge the messages it has seen.
     *
     * @param unseen messages that the application never saw; they keep their position and delivery count
     */
    public void closeConsumer(int consumerId, List<LaneRange> unseen, Completion<Nothing> completion) {
        if (!life.failsAtOnce(completion)) {
            streams.close(consumerId);
            consumers.close(consumerId, unseen, completion);
        }
    }

    /** Fetches one chunk of a large message that a consumer holds. */
    public void fetchChunk(int consumerId, int lane, long sequence, int chunk, Completion<ByteBuffer> completion) {
        if (!life.failsAtOnce(completion)) {
            consumers.fetchChunk(consumerId, lane, sequence, chunk, completion);
        }
    }

    // Transactions

    /** Commits the session's transacted sends and acknowledgments; completes when they are durable and visible. */
    public void commit(int sessionId, Completion<Nothing> completion) {
        if (!failsWithout(sessionId, completion)) {
            commits.commit(sessionId, completion);
        }
    }

    /** Rolls back. The session keeps the acknowledged messages until they are {@linkplain #release released}. */
    public void rollback(int sessionId, Completion<Nothing> completion) {
        if (!failsWithout(sessionId, completion)) {
            commits.rollback(sessionId, completion);
        }
    }

    /** Makes the commit of a session's open transaction fail. */
    public void setRollbackOnly(int sessionId, Failure reason) {
        registry.findSession(sessionId)
                .ifPresent(session -> session.transaction().setRollbackOnly(reason));
    }

    // Branches of global transactions

    /** Assigns the session's further transacted sends and acknowledgments to an XA branch. */
    public void enterBranch(int sessionId) {
        if (life.end().isEmpty()) {
            branches.enter(sessionId);
        }
    }

    /**
     * Ends a session's association with a branch, and keeps its work until the branch completes.
     *
     * @param work the caller's number for the work since it entered, unique in the session
     * @param seen the messages to acknowledge as a part of the work, by consumer
     */
    public void leaveBranch(int sessionId, int work, Map<Integer, List<LaneRange>> seen) {
        if (life.end().isEmpty()) {
            branches.leave(sessionId, work, seen);
        }
    }

    /** Reports the log partitions that take part in the work. Fails if there are none and it is rollback-only. */
    public void branchPartitions(int sessionId, int work, Completion<List<Integer>> completion) {
        if (!life.failsAtOnce(completion)) {
            branches.partitions(sessionId, work, completion);
        }
    }

    /**
     * Prepares work; completes when it is durable until the branch is decided.
     *
     * @param coordinator the coordinating partition, the same for all work in the branch
     * @param onePhase commit at once; only if this is the branch's only work and all of it is on the coordinator
     */
    public void prepareBranch(
            int sessionId,
            int work,
            BranchId branch,
            int coordinator,
            boolean onePhase,
            Completion<Nothing> completion) {
        if (!life.failsAtOnce(completion)) {
            branches.prepare(
                    sessionId,
                    work,
                    branch,
                    coordinator,
                    onePhase ? BranchSessions.Step.COMMIT : BranchSessions.Step.PREPARE,
                    completion);
        }
    }

    /** Prepares work that is not the last of its branch. A mirror that is promoted without the rest rolls it back. */
    public void prepareBranchInPart(
            int sessionId, int work, BranchId branch, int coordinator, Completion<Nothing> completion) {
        if (!life.failsAtOnce(completion)) {
            branches.prepare(sessionId, work, branch, coordinator, BranchSessions.Step.PREPARE_IN_PART, completion);
        }
    }

    /** Follows the coordinator's commit; completes when the session's work is visible on the other partitions. */
    public void finishCommitted(int sessionId, int work, int coordinator, Completion<Nothing> completion) {
        if (!life.failsAtOnce(completion)) {
            branches.finishCommitted(sessionId, work, coordinator, completion);
        }
    }

    /**
     * Rolls back work that is unprepared, or whose coordinator has rolled back. The session keeps the messages
     * acknowledged in unprepared parts until they are {@linkplain #release released}; the broker releases the others.
     *
     * @param seen the messages received in the branch, by consumer
     * @param completion receives the messages to release
     */
    public void finishRolledBack(
            int sessionId,
            int work,
            Map<Integer, List<LaneRange>> seen,
            Completion<Map<Integer, List<LaneRange>>> completion) {
        if (!life.failsAtOnce(completion)) {
            branches.finishRolledBack(sessionId, work, seen, completion);
        }
    }

    /** Commits or rolls back a prepared branch; yields its resulting state, or UNKNOWN if the partition lacks it. */
    public void decideBranch(int partition, BranchId branch, boolean commit, Completion<BranchState> completion) {
        if (!life.failsAtOnce(completion)) {
            branches.ask(partition, id -> new ClientFrame.DecideBranch(partition, id, branch, commit), completion);
        }
    }

    /** Lists the prepared and heuristically completed branches that a partition coordinates. */
    public void recoverBranches(int partition, Completion<List<BranchEntry>> completion) {
        if (!life.failsAtOnce(completion)) {
            branches.recover(partition, 0, new ArrayList<>(), completion);
        }
    }

    /** Makes a partition forget a heuristically completed branch; yields its last state. */
    public void forgetBranch(int partition, BranchId branch, Completion<BranchState> completion) {
        if (!life.failsAtOnce(completion)) {
            branches.ask(partition, id -> new ClientFrame.ForgetBranch(partition, id, branch), completion);
        }
    }

    // Administration and consumer groups

    /** Deletes a durable subscription, wherever its topic lies, shared or not. */
    public void unsubscribe(SubscriptionSpec subscription, Completion<Nothing> completion) {
        if (!life.failsAtOnce(completion)) {
            subscriptions.unsubscribe(subscription, completion);
        }
    }

    /** Sends an encoded request to a group coordinator; not repeated. The response is valid during the completion. */
    public void groupCall(int partition, ByteBuffer request, Completion<ByteBuffer> completion) {
        if (!life.failsAtOnce(completion)) {
            opener.submit(PendingRequest.expecting(
                    ServerFrame.GroupReply.class,
                    partition,
                    Repetition.NEVER,
                    id -> new ClientFrame.GroupCall(partition, id, request),
                    reply -> completion.onDone(reply.response().slice()),
                    completion::onFailed));
        }
    }

    /** Sends an administrative command to a partition, or to the cluster (0). It is not retried after a link loss. */
    public void admin(
            int partition,
            String verb,
            Map<String, String> arguments,
            Completion<List<Map<String, String>>> completion) {
        if (life.failsAtOnce(completion)) {
            return;
        }
        PendingRequest request = new PendingRequest(
                partition,
                Repetition.NEVER,
                id -> new ClientFrame.Admin(partition, id, verb, arguments),
                response -> completion.onDone(response instanceof Rows rows ? rows.rows() : List.of()),
                failure -> completion.onFailed(failure.unknownIfInternal()));
        if (partition != 0) {
            opener.submit(request);
        } else if (uplink.isReady()) { // needed most when a partition has no leader
            requests.sendNow(request);
        } else {
            completion.onFailed(Failure.outcomeUnknown("the client is reconnecting to the broker; try again"));
        }
    }
}
