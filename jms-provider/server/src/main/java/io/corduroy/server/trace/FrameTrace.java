package io.corduroy.server.trace;

import io.corduroy.transport.Link;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * Logs one line for each frame of a protocol, if {@link TraceLoggers} has the level trace for the protocol or the connection.
 * Otherwise a call only checks the level. Any thread.
 *
 * @param <F> the type of the frames
 */
public final class FrameTrace<F> {
    private final String protocol;
    private final Logger logger;
    private final Function<? super F, String> text;

    /** The text must be a single line without bodies or credentials, as {@link FrameText} writes it. */
    public FrameTrace(String protocol, Function<? super F, String> text) {
        this.protocol = protocol;
        this.logger = TraceLoggers.ofProtocol(protocol);
        this.text = text;
    }

    /** For callers that would have to allocate the frame. */
    public boolean isOn(Link<?> link) {
        return TraceLoggers.of(link, logger).isTraceEnabled();
    }

    /** Call before the frame is executed. */
    public void onReceived(Link<?> link, F frame) {
        if (isOn(link)) {
            log("received", link, frame);
        }
    }

    /** Call before the frame is queued, because the link may then release its buffers. */
    public void onSending(Link<?> link, F frame) {
        if (isOn(link)) {
            log("sending", link, frame);
        }
    }

    private void log(String event, Link<?> link, F frame) {
        TraceLoggers.of(link, logger)
                .trace("{}: protocol={} peer={} frame={}", event, protocol, link.peer(), text.apply(frame));
    }
}
