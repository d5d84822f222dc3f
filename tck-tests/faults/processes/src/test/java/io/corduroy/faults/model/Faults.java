package io.corduroy.faults.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Delay;
import io.corduroy.harness.TcpProxy;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/** Disturbs calls and callbacks. The seed fixes which fault hits which call; the scheduler decides the exact moment. */
final class Faults {
    /** A call of the JMS interface. */
    interface Call {
        void run() throws Exception;
    }

    /** What application code throws on purpose. */
    static final class Injected extends RuntimeException {
        Injected() {
            super("injected", null, false, false);
        }
    }

    private enum Kind {
        NONE,
        INTERRUPT_BEFORE,
        INTERRUPT_DURING,
        STALL,
        CUT
    }

    private final SplittableRandom random;
    private final ExecutorService threads;
    private final @Nullable TcpProxy proxy;
    private final List<String> trace;
    private volatile @Nullable Thread calling;

    Faults(SplittableRandom random, ExecutorService threads, @Nullable TcpProxy proxy, List<String> trace) {
        this.random = random;
        this.threads = threads;
        this.proxy = proxy;
        this.trace = trace;
    }

    /** Makes a call that has to succeed whatever hits it. */
    void complete(String name, Call call) throws Exception {
        assertThat(attempt(name, call)).as("%s gave up half way", name).isEmpty();
    }

    /** Makes a call; returns its exception if an injected interrupt or a timeout ended it. */
    Optional<JMSException> attempt(String name, Call call) throws Exception {
        Kind kind = Kind.values()[random.nextInt(proxy == null ? 3 : Kind.values().length)];
        if (kind == Kind.CUT && name.endsWith("connection")) {
            kind = Kind.STALL; // only an open connection reconnects
        }
        trace.add(name + (kind == Kind.NONE ? "" : "/" + kind));
        boolean interrupts = kind == Kind.INTERRUPT_BEFORE || kind == Kind.INTERRUPT_DURING;
        CompletableFuture<?> injection = inject(kind);
        Optional<JMSException> failure = Optional.empty();
        boolean interrupted;
        calling = Thread.currentThread();
        try {
            call.run();
        } catch (JMSException e) {
            if (!(interrupts && "INTERRUPTED".equals(e.getErrorCode())) && !"SEND_TIMEOUT".equals(e.getErrorCode())) {
                throw e;
            }
            failure = Optional.of(e);
        } finally {
            calling = null;
            injection.join();
            interrupted = Thread.interrupted();
        }
        assertThat(interrupted).as("interrupt status after %s", name).isEqualTo(interrupts);
        return failure;
    }

    private CompletableFuture<?> inject(Kind kind) {
        Thread caller = Thread.currentThread();
        switch (kind) {
            case INTERRUPT_DURING -> {
                return soon(caller::interrupt);
            }
            case CUT -> {
                return soon(Objects.requireNonNull(proxy)::cut);
            }
            case INTERRUPT_BEFORE -> caller.interrupt();
            case STALL -> {
                Objects.requireNonNull(proxy).toServer().holdForMs(5);
                proxy.toClient().holdForMs(5);
            }
            case NONE -> {}
        }
        return CompletableFuture.completedFuture(kind);
    }

    /** Runs a call on another thread within about one round trip. */
    CompletableFuture<?> soon(Call call) {
        long delayNs = random.nextLong(300_000);
        return CompletableFuture.runAsync(
                () -> {
                    Delay.forNs(delayNs);
                    try {
                        call.run();
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                },
                threads);
    }

    /** A message listener's commit runs completion listeners on its own thread, so they share its interrupt status. */
    boolean isInCall() {
        return calling == Thread.currentThread();
    }

    /** How a callback ends: normally, interrupted or by throwing. */
    Runnable callbackEnding() {
        return switch (random.nextInt(3)) {
            case 0 -> () -> {};
            case 1 ->
                () -> {
                    if (!isInCall()) {
                        Thread.currentThread().interrupt();
                    }
                };
            default ->
                () -> {
                    throw new Injected();
                };
        };
    }

    /** Another provider's message, one method of which throws. */
    static Message throwingIn(String method, TextMessage message) {
        return (Message) Proxy.newProxyInstance(
                Faults.class.getClassLoader(), new Class<?>[] {TextMessage.class}, (self, called, arguments) -> {
                    if (called.getName().equals(method)) {
                        throw new Injected();
                    }
                    return called.invoke(message, arguments);
                });
    }
}
