package io.corduroy.server.mirror;

import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.mirror.Fence;
import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import java.io.IOException;
import java.util.Iterator;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Raises and lifts the fence of a site without its mirror. Methods block, and report failures as {@link SourceRefusedException}. */
public final class FenceRequests implements AutoCloseable {
    private static final int TIMEOUT_S = 60;

    private final BlockingQueue<SourceLink.Event> events = new LinkedBlockingQueue<>();
    private final String address;
    private final SourceLink link;
    private long lastRequestId;

    private interface Work {
        void run(FenceRequests node) throws IOException, InterruptedException;
    }

    FenceRequests(MirrorSource site, String address, Loop loop) throws IOException {
        this.address = address;
        link = new SourceLink(site, address, loop, events::add);
    }

    /** Fences a site as a completed switch does. */
    public static void fence(MirrorSource site) throws IOException, InterruptedException {
        onAnyNode(site, FenceRequests::raise);
    }

    /** Lifts a fence. Fails with {@link ErrorCode#IN_USE} if it is final and this is not forced. */
    public static void unfence(MirrorSource site, boolean force) throws IOException, InterruptedException {
        onAnyNode(site, node -> node.call(new MirrorRequest.Unfence(force)));
    }

    private static void onAnyNode(MirrorSource site, Work work) throws IOException, InterruptedException {
        try (Loops loops = Loops.start("corduroy-fence", 1)) {
            for (Iterator<String> addresses = site.addresses().iterator(); ; ) {
                try (FenceRequests node = new FenceRequests(site, addresses.next(), loops.next())) {
                    node.awaitLogin();
                    work.run(node);
                    return;
                } catch (SourceRefusedException e) {
                    // A wrong password is not repeated, since that could lock the account.
                    if (!addresses.hasNext()
                            || !(e.code() == ErrorCode.INTERNAL
                                    || e.code().passes()
                                    || e.code() == ErrorCode.RESOURCE_EXHAUSTED)) {
                        throw e;
                    }
                }
            }
        }
    }

    MetadataImage awaitLogin() throws IOException, InterruptedException {
        if (next() instanceof SourceLink.Opened opened) {
            return opened.image();
        }
        throw new SourceRefusedException(ErrorCode.PROTOCOL, address + " has sent a response before the login");
    }

    /** Uses the requests of a switch, which every source understands. */
    void raise() throws IOException, InterruptedException {
        long attempt = Fence.withoutMirror(ThreadLocalRandom.current().nextLong());
        try {
            call(new MirrorRequest.BeginSwitch(attempt));
        } catch (SourceRefusedException e) {
            if (e.code() == ErrorCode.IN_USE) {
                return; // its fence is final already
            }
            throw e;
        }
        call(new MirrorRequest.DecideSwitch(attempt));
    }

    private void call(MirrorRequest request) throws IOException, InterruptedException {
        link.send(++lastRequestId, request);
        next();
    }

    private SourceLink.Event next() throws IOException, InterruptedException {
        SourceLink.Event event = events.poll(TIMEOUT_S, TimeUnit.SECONDS);
        if (event == null) {
            throw new SourceRefusedException(ErrorCode.INTERNAL, address + " does not respond");
        } else if (event instanceof SourceLink.Refusal refusal) {
            throw new SourceRefusedException(refusal.code(), refusal.text());
        } else if (event instanceof SourceLink.Closed closed) {
            throw new SourceRefusedException(closed.code(), closed.text());
        }
        return event;
    }

    @Override
    public void close() {
        link.leave();
    }
}
