package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.LaneRange;
import java.util.List;
import java.util.function.Predicate;

/** The engine's effects. The engine calls these methods synchronously; they must not call back into it. */
public interface EngineOutbox {

    /**
     * Opens another link; {@link ClientEngine#onLinkOpened} or {@link ClientEngine#onLinkClosed} reports the result.
     *
     * @param link number of the link, increasing
     * @param address one of {@link EngineConfig#addresses()}, or the {@code host:port} of another node of the cluster
     */
    void connect(int link, String address);

    /** Sends a frame on a link that is open. */
    void send(int link, ClientFrame frame);

    /** Reports a completed handshake: the link may now carry large frames, up to the limits in the Welcome. */
    void onWelcome(int link, ServerFrame.Welcome welcome);

    /** Closes a link; no call of {@link ClientEngine#onLinkClosed} is expected. */
    void close(int link, String reason);

    /** Sends a last frame and closes when it has been written. */
    void closeAfter(int link, ClientFrame lastFrame);

    /**
     * Calls {@link ClientEngine#onTimer} at that time or a little later. Replaces the previous time.
     *
     * @param timeMs {@link Long#MAX_VALUE}: not at all
     */
    void wakeAt(long timeMs);

    /**
     * Hands a message to the consumer's session.
     *
     * @return false if the session is closing this consumer; the engine then releases the message unseen
     */
    boolean deliver(Delivery delivery);

    /** Delivers one or more messages of one offset reader in a single hand-over. A closed reader drops them. */
    default void deliverAll(List<Delivery> deliveries) {
        deliveries.forEach(this::deliver);
    }

    /**
     * Drops buffered messages that the broker has revoked; the application must not see them.
     *
     * @param which selects the messages: all, unless the consumer has several queue partitions
     * @return the dropped messages
     */
    List<LaneRange> revoke(int consumerId, Predicate<Delivery> which);

    /**
     * Drops buffered messages that the application must not see and that are not redelivered.
     *
     * @return the dropped messages
     */
    List<LaneRange> drop(int consumerId, Predicate<Delivery> which);

    /**
     * Removes buffered messages so that idle consumers can have them. The implementation must call
     * {@link ClientEngine#wanted} or {@link ClientEngine#taken} when the application next waits for or takes a message.
     *
     * @param which selects the messages: all, unless the consumer has several queue partitions
     * @return the removed messages
     */
    List<LaneRange> recall(int consumerId, Predicate<Delivery> which);

    /**
     * The {@linkplain Delivery#sizeBytes size} of a consumer's buffered messages. Without it, the prefetch bytes limit only the messages
     * that are on their way.
     */
    default long bufferedBytes(int consumerId) {
        return 0;
    }

    /** Reserves memory for a message that a leader has announced to a browser. After a refusal, the browser's next demand asks again. */
    default boolean reserveBrowsed(int consumerId, int bytes) {
        return true;
    }

    /** Ends such a reservation: the message has arrived, or will not come. */
    default void releaseBrowsed(int consumerId, int bytes) {}

    /** A browser has received all messages. */
    void onBrowsed(int consumerId);

    /** The broker has closed a consumer. */
    void onConsumerClosed(int consumerId, Failure failure);

    /** A destination was deleted: routes to it are no longer valid. */
    default void onDestinationDeleted(DestinationName name) {}

    /**
     * Forgets every {@link Route} that {@linkplain Route#mayLeave may leave} a partition. A send that begins after this call
     * must ask for its route again; the broker may discard one that does not.
     *
     * @return false if that is not ensured; the topics that this connection has opened then stay where they are
     */
    default boolean forgetRoutes(int partition) {
        return false;
    }

    /** A producer has got its number on a partition, or a new one after the broker expired this client. */
    void onProducerOpened(int sessionId, int partition, ProducerIdentity identity);

    /** All links are lost and the engine is reconnecting. */
    void onInterrupted(String why);

    /** The engine has reconnected; open resources are resumed or being resumed. */
    void onReconnected();

    /** Calls begin to wait, because all links or a log partition in use are lost. Alternates with the next method. */
    default void onServiceInterrupted(String why) {}

    /** Everything that was lost is resumed. */
    default void onServiceResumed() {}

    /**
     * A restart or leader change has lost messages that were delivered. They can be acknowledged, but are never redelivered.
     *
     * @param which selects them only during this call, because it also matches later deliveries
     */
    default void onVanished(int consumerId, Predicate<Delivery> which) {}

    /** Whether a send that a full destination blocks has to leave memory; see {@link ClientEngine#storeBlockedSends}. */
    default boolean mustStoreBlockedSends() {
        return false;
    }

    /** A subscriber's next deliveries follow a gap. Unless it closes first, {@link #onGap} will name it. */
    default void onGapAhead(int consumerId) {}

    /** Messages may be missing after an interruption. The affected consumers are receiving again. */
    default void onGap(Gap gap) {}

    /** The connection is closed or has failed. Called before any request fails for that reason. */
    default void onEnding(Failure failure) {}

    /** The connection has failed permanently; all pending requests fail. */
    void onConnectionFailed(Failure failure);
}
