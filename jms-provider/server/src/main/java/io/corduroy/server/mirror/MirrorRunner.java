package io.corduroy.server.mirror;

import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link Mirror} on the calling thread, with the clock, a link to the source and the commands' requests. */
public final class MirrorRunner implements Mirror.Outbox {

    private static final Logger LOG = LoggerFactory.getLogger(MirrorRunner.class);
    private static final long TICK_MS = 25;
    private static final long PUBLISH_MS = 500;
    private static final long RECONNECT_MS = 250;

    /** A directory may lock an account whose wrong password is repeated quickly. */
    static final long RECONNECT_AFTER_DENIAL_MS = 30_000;

    /** At the start these are mistakes in the command. Later they may pass, as while a password is being changed. */
    private static final Set<ErrorCode> DENIALS = Set.of(ErrorCode.AUTHENTICATION_FAILED, ErrorCode.NOT_AUTHORIZED);

    /** Why {@link #run} has returned. */
    public enum Outcome {
        STOPPED,
        /** An operator wants the stored cut promoted. */
        PROMOTE,
        /** The source has handed over. */
        SWITCHED
    }

    private final MirrorSource source;
    private final Loop loop;
    private final MirrorStore store;
    private final MirrorControl control;
    private final Mirror mirror;
    private final long tickMs;
    private final LongSupplier wallClockMs;
    private final long startMs = System.currentTimeMillis();
    private final long startNs = System.nanoTime();

    /** Bounded by the mirror's window of requests. */
    private final BlockingQueue<SourceLink.Event> events = new LinkedBlockingQueue<>();

    private @Nullable SourceLink link;
    private int attempts;
    private long connectAtMs;
    private long publishAtMs;
    private boolean wasServed;
    private boolean isLoggedIn;

    private volatile MirrorProgress progress;
    private volatile boolean stopping;

    /** Opens the store's logs. */
    public MirrorRunner(
            MirrorSource source,
            Loop loop,
            MirrorStore store,
            MirrorControl control,
            long intervalMs,
            long copyBytesPerSecond,
            LongSupplier wallClockMs)
            throws IOException {
        this.wallClockMs = wallClockMs;
        this.source = source;
        this.loop = loop;
        this.store = store;
        this.control = control;
        tickMs = Math.min(TICK_MS, intervalMs);
        mirror = new Mirror(
                store,
                this,
                intervalMs,
                copyBytesPerSecond,
                () -> ThreadLocalRandom.current().nextLong(),
                nowMs());
        progress = mirror.progress();
    }

    /** The wall clock at the start, advanced without jumps. Any thread. */
    public long nowMs() {
        return startMs + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }

    /** Any thread. */
    public MirrorProgress progress() {
        return progress;
    }

    /** Makes {@link #run} return. Any thread. */
    public void stop() {
        stopping = true;
    }

    /**
     * Mirrors until that ends.
     *
     * @param afterEvent may end it with an exception
     * @param obstacle why the server could not start, which forbids a switch
     */
    public Outcome run(Runnable afterEvent, Supplier<Optional<String>> obstacle)
            throws IOException, InterruptedException {
        try {
            publish(); // before any request, whose command waits until the report is gone
            long tickAtMs = 0;
            while (!stopping && !mirror.hasSwitched()) {
                SourceLink.Event event = events.poll(tickAtMs - nowMs(), TimeUnit.MILLISECONDS);
                mirror.onWallClock(wallClockMs.getAsLong(), nowMs());
                if (event != null) {
                    handle(event);
                    afterEvent.run();
                }
                if (nowMs() >= tickAtMs && !mirror.hasSwitched()) {
                    tickAtMs = nowMs() + tickMs;
                    if (takeRequest(obstacle)) {
                        return Outcome.PROMOTE;
                    }
                    tick();
                }
                progress = mirror.progress();
            }
            return mirror.hasSwitched() ? Outcome.SWITCHED : Outcome.STOPPED;
        } finally {
            if (link != null) {
                link.leave();
            }
        }
    }

    private void handle(SourceLink.Event event) throws IOException {
        if (event instanceof SourceLink.Response response) {
            wasServed = true;
            mirror.onResponse(response.requestId(), response.bytes(), nowMs());
        } else if (event instanceof SourceLink.Refusal refusal) {
            requireNoMistake(refusal.code(), refusal.text());
            mirror.onRefused(refusal.requestId(), refusal.text(), nowMs());
        } else if (event instanceof SourceLink.Closed closed) {
            link = null;
            isLoggedIn = false;
            requireNoMistake(closed.code(), closed.text());
            connectAtMs = nowMs() + (DENIALS.contains(closed.code()) ? RECONNECT_AFTER_DENIAL_MS : RECONNECT_MS);
            mirror.onDisconnected(closed.text(), nowMs());
        } else {
            isLoggedIn = true;
            mirror.onConnected(nowMs());
        }
    }

    private void requireNoMistake(ErrorCode code, String text) throws SourceRefusedException {
        if (!wasServed && DENIALS.contains(code)) {
            throw new SourceRefusedException(code, text);
        }
    }

    /** Returns whether the mirror is to be promoted. */
    private boolean takeRequest(Supplier<Optional<String>> obstacle) {
        Optional<MirrorControl.Request> request = control.takeRequest();
        if (request.isPresent() && !store.stored().exists()) {
            control.fail("the mirror has no recovery point yet: its first copy is not complete");
        } else if (request.isPresent() && request.get().force()) {
            return true;
        } else if (request.isPresent() && request.get().switchTimeoutMs() == 0) {
            if (!isLoggedIn && !SourceProbe.responds(source.addresses())) {
                return true;
            }
            control.fail(MirrorControl.SOURCE_RESPONDS);
        } else if (request.isPresent()) {
            Optional<String> why = obstacle.get();
            if (why.isPresent()) {
                control.fail("the mirror could not become a server, so the source was not fenced: " + why.get());
            } else {
                mirror.beginSwitch(request.get().switchTimeoutMs(), nowMs());
            }
        }
        return false;
    }

    private void tick() throws IOException {
        if (link == null && nowMs() >= connectAtMs) {
            connect();
        }
        mirror.onTick(nowMs());
        Optional<String> failure = mirror.takeSwitchFailure();
        if (failure.isPresent()) {
            control.fail(failure.get());
        }
        if (nowMs() >= publishAtMs) {
            publish();
        }
    }

    private void publish() {
        publishAtMs = nowMs() + PUBLISH_MS;
        try {
            control.publish(mirror.progress());
        } catch (IOException e) {
            LOG.debug("cannot write the mirror's status", e); // a full disk, which the transfer reports
        }
    }

    private void connect() throws IOException {
        String address = source.addresses()
                .get(Math.floorMod(attempts++, source.addresses().size()));
        try {
            link = new SourceLink(source, address, loop, events::add);
        } catch (IOException e) {
            connectAtMs = nowMs() + RECONNECT_MS;
            mirror.onDisconnected(String.valueOf(e.getMessage()), nowMs());
        }
    }

    @Override
    public void send(long requestId, MirrorRequest request) {
        if (link != null) {
            link.send(requestId, request);
        }
    }

    @Override
    public void disconnect(String reason) {
        if (link != null) {
            link.close(reason);
        }
    }
}
