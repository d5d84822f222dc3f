package io.corduroy.server.mirror;

import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.transport.Loop;
import io.corduroy.transport.Loops;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Lifts the fence of a source without its mirror. */
public final class Unfencing {

    private static final int TIMEOUT_S = 60;

    private Unfencing() {}

    /**
     * Asks the first node that can be reached. Blocks.
     *
     * @param force also if a mirror has taken over
     * @throws SourceRefusedException with {@link ErrorCode#IN_USE} if one has and this is not forced
     */
    public static void run(Source source, boolean force) throws IOException, InterruptedException {
        try (Loops loops = Loops.start("corduroy-unfence", 1)) {
            SourceLink.Event outcome = new SourceLink.Closed(ErrorCode.INTERNAL, "the URL has no address");
            for (String address : source.addresses()) {
                outcome = ask(source, address, loops.next(), force);
                // A wrong password is not repeated, since that could lock the account.
                if (!(outcome instanceof SourceLink.Closed closed)
                        || closed.code() == ErrorCode.AUTHENTICATION_FAILED) {
                    break;
                }
            }
            if (outcome instanceof SourceLink.Refusal refusal) {
                throw new SourceRefusedException(refusal.code(), refusal.text());
            } else if (outcome instanceof SourceLink.Closed closed) {
                throw new SourceRefusedException(closed.code(), closed.text());
            }
        }
    }

    private static SourceLink.Event ask(Source source, String address, Loop loop, boolean force)
            throws IOException, InterruptedException {
        BlockingQueue<SourceLink.Event> events = new LinkedBlockingQueue<>();
        SourceLink link = new SourceLink(source, address, loop, events::add);
        SourceLink.Event event = events.poll(TIMEOUT_S, TimeUnit.SECONDS);
        if (event instanceof SourceLink.Opened) {
            link.send(1, new MirrorRequest.Unfence(force));
            event = events.poll(TIMEOUT_S, TimeUnit.SECONDS);
        }
        link.leave();
        return event == null ? new SourceLink.Closed(ErrorCode.INTERNAL, address + " does not respond") : event;
    }
}
