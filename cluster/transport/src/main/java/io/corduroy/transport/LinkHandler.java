package io.corduroy.transport;

import io.corduroy.transport.budget.DispatchRoom;

/**
 * Receives a link's events on its loop: {@link #onOpen} first and {@link #onClosed} last, once each. A link that could
 * not be opened only gets {@code onClosed}.
 *
 * <p>An exception thrown here is logged and closes this link only.
 *
 * @param <F> the type of the frames
 */
public interface LinkHandler<F> {

    /** The link is ready; with TLS, the peer has been authenticated as far as configured. */
    void onOpen(Link<F> link);

    /** A frame arrived. Bytes of it that lie in the network's buffers are valid only until this returns. */
    void onFrame(Link<F> link, F frame);

    /** The burst of frames that could be read at once has been handled: a good moment to seal what they have added to. */
    default void onTurnEnd(Link<F> link) {}

    /** {@link Link#isWritable()} was false and is true again, or {@link DispatchRoom#admits} may be asked again. */
    default void onWritable(Link<F> link) {}

    /** Nothing was sent for {@link LinkOptions.Idle#writeMs()}: the owner may send a heartbeat. Never called in-VM. */
    default void onIdle(Link<F> link) {}

    /** Whether frames that have reached a paused socket link are still delivered after a close or reset by the peer. */
    default boolean drainsOnDisconnect() {
        return false;
    }

    /**
     * The transport is about to close the link for a malformed frame, an idle timeout or a handshake timeout. The
     * handler may send the reason with {@link Link#closeAfter}; otherwise the link closes when this returns. Either way
     * {@code onClosed} gets this reason.
     */
    default void onFault(Link<F> link, CloseReason reason) {}

    /** The link has ended, or could not be opened; nothing follows. */
    void onClosed(Link<F> link, CloseReason reason);
}
