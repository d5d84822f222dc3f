package io.corduroy.protocol.frame;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.message.BatchSummary;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LogPoint;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.protocol.value.WireFeature;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A frame from client to server. {@link Hello} comes first and {@link Bye} last; all others but {@link Reauthenticate}
 * and {@link MirrorCall} are commands to one partition, which executes a link's commands in arrival order.
 *
 * <p>A command with a {@code requestId} gets exactly one response with that ID, unless the link breaks first:
 * {@link ServerFrame.Done}, {@link ServerFrame.Failed} or the frame that its description names. Request IDs start at 1
 * on each link. Commands that a client repeats after a reconnect are idempotent.
 */
public sealed interface ClientFrame extends Frame {

    /**
     * Starts the handshake. The response is {@link ServerFrame.Welcome}, or {@link ServerFrame.Refused} and a closed
     * link.
     *
     * @param minVersion the client's oldest protocol version
     * @param maxVersion the client's newest protocol version
     * @param instance the JMS connection; a second link of the same instance replaces the first
     * @param clientId JMS client identifier, empty if none
     * @param user empty for anonymous
     * @param password empty if none
     * @param heartbeatMs the client sends a frame at least this often; 0: no heartbeats. It uses the interval in
     *     Welcome if that is shorter
     * @param resumable whether the client may reconnect and resume its sessions. False for clients in the broker's
     *     process, for which the broker does not wait after a restart
     * @param product name and version, for logs
     * @param proof the latest {@link ServerFrame.LoginProof} of this connection, which lets the server skip the
     *     password check; empty if there is none
     */
    record Hello(
            int minVersion,
            int maxVersion,
            ClientInstanceId instance,
            String clientId,
            String user,
            String password,
            int heartbeatMs,
            boolean resumable,
            String product,
            String proof)
            implements ClientFrame {
        /** Without a proof. */
        public Hello(
                int minVersion,
                int maxVersion,
                ClientInstanceId instance,
                String clientId,
                String user,
                String password,
                int heartbeatMs,
                boolean resumable,
                String product) {
            this(minVersion, maxVersion, instance, clientId, user, password, heartbeatMs, resumable, product, "");
        }

        /** A copy with another proof. */
        public Hello withProof(String newer) {
            return new Hello(
                    minVersion, maxVersion, instance, clientId, user, password, heartbeatMs, resumable, product, newer);
        }

        /** Omits the password. */
        @Override
        public String toString() {
            return "Hello[instance=" + instance + ", clientId=" + clientId + ", user=" + user + "]";
        }
    }

    /**
     * Closes the connection for good, with its sessions, temporary destinations and open transactions. The server
     * closes the link after it has responded to all earlier commands.
     */
    record Bye() implements ClientFrame {}

    /**
     * Replaces the link's access token with a newer one of the same user. Commands continue meanwhile. The response is
     * {@link ServerFrame.Reauthenticated}, or {@link ServerFrame.Refused} and a closed link. Only one may be
     * outstanding.
     */
    record Reauthenticate(String token) implements ClientFrame {
        /** Omits the token. */
        @Override
        public String toString() {
            return "Reauthenticate";
        }
    }

    /**
     * A mirror's request to the node, which passes it on to the leaders. The response is
     * {@link ServerFrame.MirrorReply} or {@link ServerFrame.Failed}, in any order.
     *
     * @param request an encoded {@code MirrorRequest}
     */
    record MirrorCall(long requestId, ByteBuffer request) implements ClientFrame {}

    /** A command to one partition. */
    sealed interface Command extends ClientFrame {
        /** The target partition, from 1. */
        int partition();

        /** The ID that the response repeats; 0 for a command without one. */
        default long requestId() {
            return 0;
        }
    }

    /**
     * Attaches the link's client instance to a partition; precedes every other command to it on this link. The response
     * is {@link ServerFrame.Attached}. After a reconnect the client then reopens its producers and its consumers with
     * their held deliveries, repeats unconfirmed sends, acknowledgments and transaction commands, and ends with
     * {@link Resumed}, in this order. It does the same after a second Attach on a link, which replaces the first, and
     * after an established attachment {@linkplain ServerFrame.Failed has failed}.
     *
     * @param client the value from the last {@link ServerFrame.Attached}, 0 if there was none
     * @param early whether the broker may respond to opens and closes before their records are committed, and out of
     *     order. If such an attachment is lost, the client gets a new number when it attaches again. The broker may
     *     delay its response to closing an idle session or deleting a temporary destination
     * @param seen since protocol version 9, and only with {@code early}: the last {@link ServerFrame.LogReached}, or
     *     {@link LogPoint#NONE}. Empty if the client does not want those frames
     */
    record Attach(int partition, long requestId, long client, boolean early, Optional<LogPoint> seen)
            implements Command {
        /** Attaches without asking for {@link ServerFrame.LogReached} frames. */
        public Attach(int partition, long requestId, long client, boolean early) {
            this(partition, requestId, client, early, Optional.empty());
        }

        /** Attaches for the first time. */
        public Attach(int partition, long requestId) {
            this(partition, requestId, 0, false);
        }

        @Override
        public int sinceVersion() {
            return seen.isPresent() ? ProtocolVersion.V9 : ProtocolVersion.OLDEST;
        }

        @Override
        public Frame forVersion(int version) {
            return WireFeature.LOG_POINTS.isIn(version) ? this : new Attach(partition, requestId, client, early);
        }
    }

    /** Ends resumption: the broker releases the deliveries that were not claimed. The response is Done. */
    record Resumed(int partition, long requestId) implements Command {}

    /**
     * Resolves a destination and optionally creates it. The response is {@link ServerFrame.DestinationOpened}. Only the
     * owning client instance creates a temporary destination; others may resolve it. Idempotent.
     *
     * @param create create it if it is missing and the server allows automatic creation
     * @param settings for a queue partition of a partitioned queue, the settings at its home partition; the queue
     *     partition is then created if it is missing. Otherwise empty
     * @param patient no caller waits for the response, so the broker may delay the creation of a temporary destination
     */
    record OpenDestination(
            int partition,
            long requestId,
            DestinationName destination,
            boolean create,
            Map<String, String> settings,
            boolean patient)
            implements Command {
        /** Opens an unpartitioned destination, or the home of a partitioned one. */
        public OpenDestination(int partition, long requestId, DestinationName destination, boolean create) {
            this(partition, requestId, destination, create, Map.of(), false);
        }
    }

    /**
     * Registers a session as a producer, so that the broker can detect repeated sends. The response is
     * {@link ServerFrame.ProducerOpened}. Idempotent: the same session gets the same number.
     *
     * @param sessionId number of the session within its client instance, from 1
     * @param previous the session's earlier producer number, or 0. The session keeps that number even if the partition
     *     has lost the record of it
     */
    record OpenProducer(int partition, long requestId, int sessionId, long previous) implements Command {}

    /**
     * Sends a message. The response is {@link ServerFrame.SendConfirmed} once the record has the requested durability,
     * or {@link ServerFrame.SendRejected}. After a reconnect the client repeats it with the same sequence, and the
     * broker deduplicates. A producer's sends arrive in sequence order.
     *
     * <p>The JMSMessageID is (log ID of the partition, producer number, sequence).
     *
     * @param producer number from {@link ServerFrame.ProducerOpened}
     * @param sequence from 1, increasing by 1 per producer and partition; chunks do not count
     * @param destinationId from {@link ServerFrame.DestinationOpened}
     * @param transaction number of the session's transaction, 0: none
     * @param persistent JMSDeliveryMode
     * @param repeated whether it was also sent in an earlier epoch, whose leader may have delivered it from memory
     * @param priority 0 to 9
     * @param timestampMs JMSTimestamp, the client's clock
     * @param timeToLiveMs 0: unlimited
     * @param deliveryDelayMs 0: none
     * @param groupId JMSXGroupID, empty if none; repeated here so that the broker need not parse the message
     * @param chunks the number of chunks sent before; 0 if the message is not chunked
     * @param message encoded as in {@code io.corduroy.protocol.message}; without the body if chunked
     * @param origin {@link Origin#HERE}, unless a server forwards the message from another partition
     * @param fireAndForget the application cannot be told of a rejection, so the broker stores
     *     the message beyond a limit if it can, and responds with {@link ServerFrame.NearLimit}
     */
    record Send(
            int partition,
            long producer,
            long sequence,
            int destinationId,
            long transaction,
            boolean persistent,
            boolean repeated,
            int priority,
            long timestampMs,
            long timeToLiveMs,
            long deliveryDelayMs,
            String groupId,
            int chunks,
            Origin origin,
            ByteBuffer message,
            boolean fireAndForget)
            implements Command {
        /** Whether a server forwards the message from another partition. */
        public boolean isForwarded() {
            return origin.isElsewhere();
        }

        /** Whether it is a new message with the JMSMessageID of another; see {@link Origin#copyOf}. */
        public boolean isCopy() {
            return !isForwarded() && origin.identity().isPresent();
        }

        /** Whether the frame and its record carry an origin. */
        public boolean hasOrigin() {
            return isForwarded() || isCopy();
        }

        /** The same send with other bytes. */
        public Send withMessage(ByteBuffer bytes) {
            return new Send(
                    partition,
                    producer,
                    sequence,
                    destinationId,
                    transaction,
                    persistent,
                    repeated,
                    priority,
                    timestampMs,
                    timeToLiveMs,
                    deliveryDelayMs,
                    groupId,
                    chunks,
                    origin,
                    bytes,
                    fireAndForget);
        }
    }

    /**
     * Consecutive sends of a producer that differ only in their messages and timestamps. The effect and the responses
     * are those of the single sends.
     */
    record SendRun(List<Send> sends) implements Command {
        public static final int MAX_SENDS = 512;

        /** Whether a send may be the next after another in a run. */
        public static boolean continues(Send last, Send next) {
            return next.sequence() == last.sequence() + 1
                    && next.producer() == last.producer()
                    && next.partition() == last.partition()
                    && next.destinationId() == last.destinationId()
                    && next.transaction() == last.transaction()
                    && next.persistent() == last.persistent()
                    && next.repeated() == last.repeated()
                    && next.priority() == last.priority()
                    && next.timeToLiveMs() == last.timeToLiveMs()
                    && next.deliveryDelayMs() == last.deliveryDelayMs()
                    && next.fireAndForget() == last.fireAndForget()
                    && next.groupId().equals(last.groupId())
                    && (next.chunks() | last.chunks()) == 0
                    && !next.hasOrigin()
                    && !last.hasOrigin();
        }

        @Override
        public int partition() {
            return sends.get(0).partition();
        }
    }

    /**
     * A chunk of a large body, sent before the {@link Send} that completes the message. The response is
     * {@link ServerFrame.ChunkConfirmed}; the client bounds its window of unconfirmed chunks. Chunks without a Send are
     * discarded with their producer, or at its next Send with another sequence. Idempotent by chunk number.
     *
     * @param sequence the sequence of the completing Send
     * @param chunk the chunk number, from 0
     * @param bytes a part of the body
     */
    record SendChunk(int partition, long producer, long sequence, int chunk, boolean persistent, ByteBuffer bytes)
            implements Command {}

    /**
     * Opens a consumer, creating its subscription if necessary. The response is {@link ServerFrame.Done} or
     * {@link ServerFrame.Failed}. Opening the same consumer number again, after a reconnect, replaces the consumer.
     *
     * @param consumerId number within the client instance, from 1
     * @param sessionId the session that its deliveries belong to
     * @param subscription which subscription of the destination
     * @param selector empty: all messages
     * @param credit the initial credit; deliveries in {@code held} do not count against it
     * @param mode how it consumes
     * @param held deliveries from before a reconnect whose acknowledgment is not confirmed. The session keeps them; one
     *     that went to another consumer meanwhile is not sent to this consumer until its session has acknowledged or
     *     released it
     * @param redelivery overrides of the destination's redelivery and dead-letter settings for this consumer, in the
     *     form of {@link io.corduroy.protocol.destination.DestinationSettings}; empty for none. The map also carries the options of
     *     {@code ConsumerOptions}
     */
    record OpenConsumer(
            int partition,
            long requestId,
            int consumerId,
            int sessionId,
            int destinationId,
            SubscriptionSpec subscription,
            String selector,
            int credit,
            Mode mode,
            List<LaneRange> held,
            Map<String, String> redelivery)
            implements Command {
        /** The key behind {@code ConsumerOptions.hasNoCreditYet}. */
        public static final String NO_CREDIT_YET_OPTION = "consumer.no-credit-yet";

        /** The key behind {@code ConsumerOptions.bindsForReader}. */
        public static final String FOR_READER_OPTION = "binding.for-reader";

        /** How a consumer consumes. The ordinals are part of the protocol. */
        public enum Mode {
            /** Competes with other consumers. */
            SHARED,
            /** Only one exclusive consumer of a subscription is active, the others stand by. */
            EXCLUSIVE,
            /**
             * Browses: gets the current messages without consuming them, then {@link ServerFrame.Drained} with request
             * 0.
             */
            BROWSE,
            /** Browses the waiting, in-flight and retained messages of a queue or topic. */
            BROWSE_RETAINED;

            /** Whether the mode browses. */
            public boolean isBrowser() {
                return this == BROWSE || this == BROWSE_RETAINED;
            }
        }
    }

    /**
     * Adds to a consumer's credit. Each delivery uses one credit. No response.
     *
     * <p>Adding 0 puts the consumer into watch mode, until it adds more or is recalled. A watching consumer loses its
     * credit when a drain completes. While it has no credit, the leader does not deliver the next message but announces
     * it with {@link ServerFrame.Drained}.
     *
     * @param byteLimit the leader delivers only while the total {@linkplain ServerFrame.Deliver#bufferBytes size} of
     *     all deliveries since {@link OpenConsumer} is below this limit; 0 leaves the limit as it is. A frame with a
     *     limit does not start or end watch mode
     * @param withdrawn how much unused credit to take away; sent only with a byte limit
     */
    record Credit(int partition, int consumerId, int add, long byteLimit, int withdrawn) implements Command {
        /** Leaves the byte limit as it is. */
        public Credit(int partition, int consumerId, int add) {
            this(partition, consumerId, add, 0, 0);
        }
    }

    /**
     * Waits for room after a send was rejected with {@code SEND_BLOCKED}. From the rejection until this frame, the
     * broker skips the producer's later sends and chunks, and the client sends all of them again afterwards. The
     * response, {@link ServerFrame.Done}, tells the client to retry the blocked send.
     *
     * @param maxWaitMs after this time the producer's sends are accepted beyond the limit, because its session is
     *     closing; 0: never
     */
    record AwaitRoom(int partition, long requestId, long producer, int maxWaitMs) implements Command {}

    /**
     * Takes the place of {@link AwaitRoom} for a client that cannot keep the blocked message. The broker accepts the
     * producer's next send beyond the limit, so the client repeats it at once. {@link ServerFrame.Done} comes when the
     * destination has room again, or at once if an earlier such request still waits for that.
     */
    record ExceedLimit(int partition, long requestId, long producer) implements Command {}

    /**
     * Asks whether a gateway may grant credit for a destination. It is full if a message has recently overflowed it, in
     * a fire-and-forget send or after {@link ExceedLimit}, and such a message would not fit now. The response is
     * {@link ServerFrame.Done} if there is room, and {@code RESOURCE_EXHAUSTED} if the destination rejects sends. If it
     * blocks them, the response waits for room, or is {@code SEND_BLOCKED} if the producer cannot be added to the
     * waiting producers. Since protocol version 9.
     *
     * @param producer the producer that waits for room; 0 for none
     * @param destination the destination, including its queue partition
     */
    record CheckRoom(int partition, long requestId, long producer, DestinationName destination) implements Command {}

    /**
     * Precedes a subscription to a wildcard topic. The partition moves the matching topics to log partition 1 as far as
     * it can, and then responds with Done.
     */
    record GatherTopics(int partition, long requestId, DestinationName wildcard) implements Command {}

    /**
     * Responds to {@link ServerFrame.ForgetRoutes}: every send that begins from now on opens its topic again. No
     * response.
     */
    record RoutesForgotten(int partition, long round) implements Command {}

    /**
     * The application is about to get a redelivered message. If the client is then lost, this message may become a dead
     * letter, and those that were only prefetched may not. No response.
     */
    record Processing(int partition, int consumerId, List<LaneRange> ranges) implements Command {}

    /**
     * The application has consumed a message, and an {@link Acknowledge} that includes it follows. If that is late or
     * the link ends first, the broker acknowledges the message itself. No response.
     */
    record Receipt(int partition, int consumerId, int lane, long sequence) implements Command {}

    /**
     * The consumer's connection is stopped. The broker cancels the consumer's credit and sends
     * {@link ServerFrame.Recall}, unless one is outstanding. New credit resumes delivery.
     */
    record Suspend(int partition, int consumerId) implements Command {}

    /**
     * Requests the messages that are available now. {@link ServerFrame.Drained} follows the last delivery that the
     * credit allows, so that receiveNoWait can be sure that there is none.
     *
     * @param lentBytes if not 0, the leader may deliver one message of up to this size before it responds, even beyond
     *     a {@linkplain io.corduroy.protocol.consumer.ConsumerOptions#hasStrictByteLimit strict} byte limit. The
     *     response then follows that message, or says that the leader has none to send
     */
    record Drain(int partition, long requestId, int consumerId, int lentBytes) implements Command {
        /** Lends nothing. */
        public Drain(int partition, long requestId, int consumerId) {
            this(partition, requestId, consumerId, 0);
        }
    }

    /**
     * Closes a consumer. Unacknowledged deliveries that the application saw stay with the session, under this
     * consumer's number. All others, including those in transit, are released in order and not counted. The response is
     * Done.
     *
     * @param kept deliveries the application saw
     */
    record CloseConsumer(int partition, long requestId, int consumerId, List<LaneRange> kept) implements Command {}

    /**
     * Closes a session: rolls back its transaction, releases its deliveries as counted, and removes its producer. The
     * response is Done.
     */
    record CloseSession(int partition, long requestId, int sessionId) implements Command {}

    /**
     * Acknowledges deliveries of one consumer. Done follows when the acknowledgment is durable, or has been added to
     * the transaction. Idempotent.
     *
     * @param sessionId the session
     * @param consumerId the consumer that they were delivered to
     * @param transaction 0: none
     * @param ranges the acknowledged messages
     * @param patient no caller waits for the response, so the broker may delay and batch it for some milliseconds
     */
    record Acknowledge(
            int partition,
            long requestId,
            int sessionId,
            int consumerId,
            long transaction,
            List<LaneRange> ranges,
            boolean patient)
            implements Command {}

    /**
     * Returns deliveries of one consumer to their original positions. The response is Done. They are redelivered to any
     * consumer, after the destination's redelivery delay if they were seen.
     *
     * @param seen true if the application received them (recover, rollback, listener exception): the delivery counts,
     *     and at the limit they are dead-lettered. False if they were only prefetched
     * @param unsolicited for unseen deliveries: this frame is not the response to a {@link ServerFrame.Recall} on this
     *     link. For seen deliveries: they return only because their consumer closed, so the delivery counts, but
     *     neither the redelivery delay nor the delivery limit applies
     * @param dead for seen deliveries: treat them as if they had reached the delivery limit. For unseen deliveries: the
     *     consumer declines them, so they are not reserved for it
     */
    record Release(
            int partition,
            long requestId,
            int sessionId,
            int consumerId,
            boolean seen,
            List<LaneRange> ranges,
            boolean unsolicited,
            boolean dead)
            implements Command {
        /** No session has this ID. */
        private static final int REPORT = 0;

        /** Returns seen deliveries, or responds to a recall. */
        public Release(
                int partition, long requestId, int sessionId, int consumerId, boolean seen, List<LaneRange> ranges) {
            this(partition, requestId, sessionId, consumerId, seen, ranges, false, false);
        }

        /**
         * Tells the leader, after a reconnect, which messages the consumer released earlier, seen or not. It lists only
         * those after whose release the consumer has seen no later message, so delivering them to it again keeps the
         * order. The session ID is 0.
         */
        public static Release report(int partition, long requestId, int consumerId, List<LaneRange> ranges) {
            return new Release(partition, requestId, REPORT, consumerId, false, ranges, true, false);
        }

        /**
         * Marks messages that the consumer still holds as redelivered, because the application may have seen them. No
         * delivery is counted. A broker before 0.9.0 takes this for a {@link #report}, and flags nothing.
         */
        public static Release flag(int partition, long requestId, int consumerId, List<LaneRange> ranges) {
            return new Release(partition, requestId, REPORT, consumerId, false, ranges, true, true);
        }

        /**
         * Tells the leader that a gateway's consumer holds these messages only because they are too large for its
         * client. This applies until the consumer declines messages. A broker before protocol version 9 gets a
         * {@link #report} instead.
         */
        public static Release tooLarge(int partition, long requestId, int consumerId, List<LaneRange> ranges) {
            return new Release(partition, requestId, REPORT, consumerId, false, ranges, false, true);
        }

        /** Whether this is a {@link #tooLarge}. */
        public boolean isTooLarge() {
            return sessionId == REPORT && !unsolicited && !seen && dead;
        }

        /** Whether this is a {@link #report}. */
        public boolean isReport() {
            return sessionId == REPORT && unsolicited && !seen && !dead;
        }

        /** Whether this is a {@link #flag}. */
        public boolean isFlag() {
            return sessionId == REPORT && unsolicited && !seen && dead;
        }

        @Override
        public int sinceVersion() {
            return isTooLarge() ? ProtocolVersion.V9 : ProtocolVersion.OLDEST;
        }

        @Override
        public Frame forVersion(int version) {
            return version >= sinceVersion() ? this : report(partition, requestId, consumerId, ranges);
        }
    }

    /** Requests one chunk of a large message that the consumer holds or browses. The response is Chunk or Failed. */
    record FetchChunk(int partition, long requestId, int consumerId, int lane, long sequence, int chunk)
            implements Command {}

    /**
     * Commits the sends and acknowledgments of a transaction on this partition. The response is Done once durable, or
     * Failed with TRANSACTION_ROLLED_BACK if the transaction is incomplete or gone. Idempotent: the outcome is
     * remembered while the instance is attached.
     *
     * <p>Across partitions, the client sends {@link Prepare} to all of them in parallel, then Commit to the first (that
     * record is the decision), then Commit to the others.
     *
     * @param transaction the session's increasing number, from 1; odd, or even for work in an XA branch
     *     ({@code TransactionNumber})
     * @param sends the expected number of sends; if the partition has fewer, some were rejected or lost and it rolls
     *     back
     * @param acknowledgments the expected number of acknowledged messages
     */
    record Commit(int partition, long requestId, int sessionId, long transaction, long sends, long acknowledgments)
            implements Command {}

    /**
     * Rolls a transaction back: discards its sends and undoes its acknowledgments. The session still holds the
     * deliveries. The response is Done.
     */
    record Rollback(int partition, long requestId, int sessionId, long transaction) implements Command {}

    /**
     * First phase of a transaction across partitions. The response is Done once this part is durably prepared, or
     * Failed with TRANSACTION_ROLLED_BACK if it is incomplete or gone. Idempotent. If the client dies, the partition
     * asks the coordinator for the outcome; no decision means rollback. A Rollback of a prepared part gets Done at
     * once; its acknowledged messages are released, as counted deliveries, once the coordinator agrees.
     *
     * @param coordinator the partition whose Commit record is the decision
     * @param participants all participating partitions, including the coordinator, without duplicates; must not be
     *     empty. The coordinator remembers a commit until all others have confirmed it
     */
    record Prepare(
            int partition,
            long requestId,
            int sessionId,
            long transaction,
            long sends,
            long acknowledgments,
            int coordinator,
            List<Integer> participants)
            implements Command {
        public Prepare {
            participants = List.copyOf(participants);
        }
    }

    /**
     * First phase of an XA branch, sent to the partition that coordinates the branch. Afterwards
     * {@link RecoverBranches} lists the branch until it is decided, even if the client dies. Every other participant
     * gets a {@link Prepare} that names this partition as the coordinator. Transactions of several sessions or clients
     * may be prepared under one branch and are decided together. The responses are those of Prepare. Idempotent.
     *
     * <p>Without sends and acknowledgments the transaction need not have begun here; the partition then holds only the
     * decision.
     *
     * @param transaction an even number, which denotes work in a branch
     * @param onePhase commit at once: the transaction is the whole branch, and this partition its only participant
     * @param participants all participating partitions, including this one, without duplicates
     * @param partial another transaction of the branch will be prepared after this one
     */
    record PrepareBranch(
            int partition,
            long requestId,
            int sessionId,
            long transaction,
            long sends,
            long acknowledgments,
            boolean onePhase,
            BranchId branch,
            List<Integer> participants,
            boolean partial)
            implements Command {
        public PrepareBranch {
            participants = List.copyOf(participants);
            partial = partial && !participants.isEmpty(); // encoded after the participants, so it needs some
        }
    }

    /**
     * Second phase of an XA branch, from any client of its transaction manager. {@link ServerFrame.BranchDecided}
     * reports the durable outcome, which may differ from the requested one. Idempotent: outcomes are remembered for a
     * while.
     */
    record DecideBranch(int partition, long requestId, BranchId branch, boolean commit) implements Command {}

    /**
     * Lists prepared and heuristically completed branches. The response is {@link ServerFrame.Branches}.
     *
     * @param after 0, or the cursor from the previous response
     */
    record RecoverBranches(int partition, long requestId, long after) implements Command {}

    /** Forgets a heuristic outcome. The response, {@link ServerFrame.BranchDecided}, reports that outcome. */
    record ForgetBranch(int partition, long requestId, BranchId branch) implements Command {}

    /**
     * Deletes a durable subscription that has no active consumer (8.3.3). The response is Done, or Failed with
     * SUBSCRIPTION_UNKNOWN, IN_USE or SUBSCRIPTION_CONFLICT. For a shared non-durable subscription, IN_USE or
     * SUBSCRIPTION_UNKNOWN tells the client whether the name is free.
     *
     * @param anyKind whether to match both shared and unshared subscriptions; otherwise the other kind is a conflict
     * @param keptTopic the topic for which the name is claimed, whose queue partitions keep the subscription; or
     *     empty
     */
    record Unsubscribe(int partition, long requestId, SubscriptionSpec subscription, boolean anyKind, String keptTopic)
            implements Command {}

    /**
     * An administrative command, as listed in {@code io.corduroy.protocol.AdminVerb}. The response is
     * {@link ServerFrame.Rows} or Failed.
     *
     * @param verb the operation
     * @param arguments the values by name
     */
    record Admin(int partition, long requestId, String verb, Map<String, String> arguments) implements Command {
        /** Omits the values, which may be secret. */
        @Override
        public String toString() {
            return "Admin[partition=" + partition + ", requestId=" + requestId + ", verb=" + verb + ", arguments="
                    + arguments.keySet() + "]";
        }
    }

    /**
     * Appends messages to one queue partition of a stream, all or none, at consecutive offsets. The response is
     * {@link ServerFrame.Appended}. With a producer ID the command is idempotent, by the rules of KIP-98.
     *
     * <p>Only a caller in the broker's process can set {@code resumes} and the fields after {@code transactional}. They
     * are not encoded.
     *
     * @param producerId 0 or more, chosen by the client; or {@link #NO_PRODUCER}
     * @param baseSequence the producer's sequence of the first message; 0 follows {@link Integer#MAX_VALUE}
     * @param messages entries of a {@code MessageBatch}
     * @param resumes whether the producer is known to have no earlier batch to send, so that the broker may accept any
     *     base sequence from a producer that it does not know
     * @param transactional whether the batch belongs to the producer's open Kafka transaction
     * @param producedBytes the size of the Kafka record batch that the messages come from, or 0
     * @param kafkaBatch that batch, if the broker may store it instead of the messages
     * @param summary describes the messages of that batch if they were not converted; {@code messages} is then empty
     * @param defaultMaxBytes limits {@code producedBytes} if the stream has no {@code max.message.bytes}
     */
    record Append(
            int partition,
            long requestId,
            int destinationId,
            long producerId,
            int producerEpoch,
            int baseSequence,
            ByteBuffer messages,
            boolean resumes,
            boolean transactional,
            int producedBytes,
            Optional<ByteBuffer> kafkaBatch,
            Optional<BatchSummary> summary,
            int defaultMaxBytes)
            implements Command {
        /** The producer ID of a batch that is not idempotent. */
        public static final long NO_PRODUCER = -1;

        /** A batch that does not come from a Kafka producer. */
        public Append(
                int partition,
                long requestId,
                int destinationId,
                long producerId,
                int producerEpoch,
                int baseSequence,
                ByteBuffer messages,
                boolean resumes,
                boolean transactional) {
            this(
                    partition,
                    requestId,
                    destinationId,
                    producerId,
                    producerEpoch,
                    baseSequence,
                    messages,
                    resumes,
                    transactional,
                    0,
                    Optional.empty(),
                    Optional.empty(),
                    Integer.MAX_VALUE);
        }

        /** The length of the messages in bytes, taken from the summary if there is one. */
        public int messageBytes() {
            return summary.isPresent() ? summary.get().messageBytes() : messages.remaining();
        }

        /** The number of messages; 0 if they are malformed. */
        public int messageCount() {
            return summary.isPresent() ? summary.get().count() : MessageBatch.count(messages);
        }
    }

    /**
     * A request to the coordinator of a consumer group. The response is {@link ServerFrame.GroupReply}.
     *
     * @param request an encoded {@code GroupRequest}
     */
    record GroupCall(int partition, long requestId, ByteBuffer request) implements Command {}

    /**
     * A request about a Kafka transaction. The response is {@link ServerFrame.TransactionReply}.
     *
     * @param request an encoded {@code TransactionRequest}
     */
    record TransactionCall(int partition, long requestId, ByteBuffer request) implements Command {}

    /**
     * Reads consecutive messages of a stream partition, without a subscription. The response is
     * {@link ServerFrame.Fetched}.
     *
     * <p>Only a caller in the broker's process can set {@code inPlace}, {@code kafkaBatches} and {@code sink}. They are
     * not encoded.
     *
     * @param readerId a read ends the client's pending read of the same destination and reader
     * @param maxBytes the size limit of the response; 0 returns no message. The first message may exceed it. With
     *     {@code inPlace}, so may the rest of a large log batch
     * @param waitMs how long to wait if the offset is the end offset
     * @param selector empty for all messages
     * @param inPlace whether the response may refer to the broker's memory
     * @param uncommitted whether to go beyond the stable offset, to records of undecided Kafka transactions
     * @param kafkaBatches with {@code inPlace}, whether the response may contain Kafka batches as they are stored
     * @param sink if present, the broker may pass those batches to it, and the response then has no messages
     */
    record Read(
            int partition,
            long requestId,
            int destinationId,
            int readerId,
            long offset,
            int maxBytes,
            int waitMs,
            String selector,
            boolean inPlace,
            boolean uncommitted,
            boolean kafkaBatches,
            Optional<KafkaBatchSink> sink)
            implements Command {
        /** Reads committed messages, which are copied into the response. */
        public Read(
                int partition,
                long requestId,
                int destinationId,
                int readerId,
                long offset,
                int maxBytes,
                int waitMs,
                String selector) {
            this(
                    partition,
                    requestId,
                    destinationId,
                    readerId,
                    offset,
                    maxBytes,
                    waitMs,
                    selector,
                    false,
                    false,
                    false,
                    Optional.empty());
        }
    }

    /**
     * Finds the first retained message of a stream partition whose timestamp is at least the given one. The response is
     * {@link ServerFrame.OffsetFound}.
     *
     * @param timestampMs milliseconds since 1970, -1 for the end offset, -2 for the start offset or -3
     *     for the highest timestamp
     * @param uncommitted whether to go beyond the stable offset, to records of undecided Kafka transactions
     */
    record FindOffset(int partition, long requestId, int destinationId, long timestampMs, boolean uncommitted)
            implements Command {}
}
