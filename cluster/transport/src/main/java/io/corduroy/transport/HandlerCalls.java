package io.corduroy.transport;

import io.corduroy.transport.loop.Log;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Makes all calls from a link to its handler. It catches the handler's exceptions, and defers {@code onClosed} until
 * other calls have returned, so a handler that closes its link is not re-entered. On the link's loop only.
 */
public final class HandlerCalls<F> {

    private static final Log LOG = Log.of(HandlerCalls.class);

    private final Link<F> link;
    private final Function<Link<F>, LinkHandler<F>> acceptor;
    private final Consumer<CloseReason> onFailure;
    private @Nullable LinkHandler<F> handler;
    private int depth;
    private @Nullable CloseReason ended;

    private HandlerCalls(
            Link<F> link,
            Function<Link<F>, LinkHandler<F>> acceptor,
            @Nullable LinkHandler<F> handler,
            Consumer<CloseReason> onFailure) {
        this.link = link;
        this.acceptor = acceptor;
        this.handler = handler;
        this.onFailure = onFailure;
    }

    /** For an outgoing link, whose handler is called even if the connect fails. */
    public static <F> HandlerCalls<F> connecting(
            Link<F> link, LinkHandler<F> handler, Consumer<CloseReason> onFailure) {
        return new HandlerCalls<>(link, same -> handler, handler, onFailure);
    }

    /** For an accepted link, whose handler is created when it opens. */
    public static <F> HandlerCalls<F> accepting(
            Link<F> link, Function<Link<F>, LinkHandler<F>> acceptor, Consumer<CloseReason> onFailure) {
        return new HandlerCalls<>(link, acceptor, null, onFailure);
    }

    private LinkHandler<F> handler() {
        LinkHandler<F> known = handler;
        if (known == null) {
            known = acceptor.apply(link);
            handler = known;
        }
        return known;
    }

    public void onOpen() {
        call("onOpen", LinkHandler::onOpen);
    }

    public void onFrame(F frame) {
        depth++;
        try {
            handler().onFrame(link, frame);
        } catch (RuntimeException | Error e) {
            failed("onFrame", e);
        } finally {
            leave();
        }
    }

    public void onTurnEnd() {
        call("onTurnEnd", LinkHandler::onTurnEnd);
    }

    public void onWritable() {
        call("onWritable", LinkHandler::onWritable);
    }

    boolean drainsOnDisconnect() {
        return handler != null && handler.drainsOnDisconnect();
    }

    public void onIdle() {
        call("onIdle", LinkHandler::onIdle);
    }

    public void onFault(CloseReason reason) {
        call("onFault", (known, same) -> known.onFault(same, reason));
    }

    /** The last call; deferred until the calls in progress have returned. */
    public void onClosed(CloseReason reason) {
        if (depth > 0) {
            ended = reason;
            return;
        }
        LinkHandler<F> known = handler;
        if (known == null) {
            LOG.debug("connection closed during the handshake: peer={} reason={}", link.peer(), reason);
            return;
        }
        try {
            known.onClosed(link, reason);
        } catch (RuntimeException | Error e) {
            tellLoop(e);
            LOG.error("a link's handler failed: call=onClosed peer={} reason={}", link.peer(), reason, e);
        }
    }

    /** For all events but frames. */
    private void call(String name, BiConsumer<LinkHandler<F>, Link<F>> event) {
        depth++;
        try {
            event.accept(handler(), link);
        } catch (RuntimeException | Error e) {
            failed(name, e);
        } finally {
            leave();
        }
    }

    private void leave() {
        depth--;
        CloseReason reason = ended;
        if (depth == 0 && reason != null) {
            ended = null;
            onClosed(reason);
        }
    }

    private void tellLoop(Throwable e) {
        if (e instanceof OutOfMemoryError exhausted) {
            link.loop().onOutOfMemory(exhausted);
        }
    }

    private void failed(String call, Throwable e) {
        tellLoop(e);
        LOG.error("a link's handler failed, the link is closed: call={} peer={}", call, link.peer(), e);
        onFailure.accept(
                new CloseReason(CloseReason.Kind.HANDLER_ERROR, "the link's handler failed in " + call + ": " + e));
    }
}
