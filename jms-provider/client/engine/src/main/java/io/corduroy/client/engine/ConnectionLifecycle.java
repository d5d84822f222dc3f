package io.corduroy.client.engine;

import io.corduroy.protocol.codec.FrameCheck;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.List;
import java.util.Optional;

/**
 * The connection's life cycle: opening, interruption, resumption of all or single partitions, change of the client
 * identifier, and close.
 *
 * <p>When it ends, all pending requests fail. Callers fail later ones with {@link #failsAtOnce}.
 */
final class ConnectionLifecycle {

    private final EngineOutbox outbox;
    private final BootstrapLink uplink;
    private final PendingRequests requests;
    private final ResourceRegistry registry;
    private final SessionResumer resumption;
    private final InterruptionReporter interruptions;
    private Optional<Completion<Nothing>> opening = Optional.empty();
    private Optional<String> formerClientId = Optional.empty();
    /** The last temporary rejection by a broker; a more useful error than an unreachable address. */
    private Optional<ServerFrame.Refused> refused = Optional.empty();

    private Optional<Failure> end = Optional.empty();
    private boolean everOpen;

    ConnectionLifecycle(
            EngineOutbox outbox,
            BootstrapLink uplink,
            PendingRequests requests,
            ResourceRegistry registry,
            SessionResumer resumption,
            InterruptionReporter interruptions) {
        this.outbox = outbox;
        this.uplink = uplink;
        this.requests = requests;
        this.registry = registry;
        this.resumption = resumption;
        this.interruptions = interruptions;
    }

    /** Why the connection ended; empty while it has not. */
    Optional<Failure> end() {
        return end;
    }

    /** Fails a request if the connection has ended; returns whether it has. */
    boolean failsAtOnce(Completion<?> completion) {
        if (end.isPresent()) {
            completion.onFailed(end.get());
            return true;
        }
        return false;
    }

    void open(long nowMs, Completion<Nothing> completion) {
        if (canGreet(uplink.clientId(), completion)) {
            opening = Optional.of(completion);
            uplink.connect(nowMs);
        }
    }

    private boolean canGreet(String clientId, Completion<Nothing> completion) {
        Optional<String> problem = uplink.problemOfHello(clientId);
        problem.ifPresent(text -> completion.onFailed(
                Failure.invalid("the client identifier, user name or password is too long: " + text)));
        return problem.isEmpty();
    }

    void setClientId(String clientId, long nowMs, Completion<Nothing> completion) {
        if (!requests.attachments().isEmpty()) {
            throw new IllegalStateException("the connection is in use");
        }
        if (!canGreet(clientId, completion)) {
            return;
        }
        formerClientId = Optional.of(uplink.clientId());
        opening = Optional.of(completion);
        uplink.reconnectAs(clientId, nowMs);
    }

    /** Sends Bye and fails all pending requests. */
    void close() {
        uplink.end();
        endWith(Failure.closed());
    }

    /** May be repeated if it was cut short. */
    void abort(String why) {
        uplink.end();
        endWith(end.orElseGet(() -> Failure.connectionLost(why)));
    }

    void onLinkClosed(String why, long nowMs) {
        boolean wasReady = uplink.isReady();
        afterLoss(why, wasReady, uplink.onLost(why, nowMs));
    }

    /** Attaches the lost partitions again; the others are unaffected. */
    void onPartitionsLost(List<Integer> partitions) {
        requests.onLost(partitions);
        for (int partition : partitions) {
            requests.findAttachment(partition)
                    .filter(attachment -> attachment.state() == PartitionAttachment.State.DETACHED)
                    .ifPresent(resumption::attach);
        }
    }

    void onTimer(long nowMs) {
        if (!uplink.onTimer(nowMs)) {
            connectionFailed(
                    "no broker could serve the request within the reconnect timeout; last error: " + uplink.lastLoss());
        }
    }

    void onWelcome(ServerFrame.Welcome welcome) {
        registry.onImage(welcome.image());
        requests.onFrameLimit(welcome.maxFrameBytes() - FrameCheck.ENVELOPE_BYTES);
        uplink.onWelcome();
        if (requests.attachments().isEmpty()) {
            uplink.onHealthy();
        }
        formerClientId = Optional.empty();
        refused = Optional.empty();
        Optional<Completion<Nothing>> waiting = opening;
        opening = Optional.empty();
        boolean returning = everOpen && waiting.isEmpty();
        everOpen = true;
        requests.attachments().forEach(resumption::attach);
        waiting.ifPresent(completion -> completion.onDone(Nothing.NOTHING));
        if (returning) {
            outbox.onReconnected();
        }
        interruptions.onConnected();
    }

    void onRefused(ServerFrame.Refused refusal, long nowMs) {
        if (formerClientId.isPresent() && opening.isPresent() && !refusal.code().passes()) {
            Completion<Nothing> waiting = opening.get();
            opening = Optional.empty();
            uplink.reconnectAs(formerClientId.get(), nowMs);
            waiting.onFailed(Failure.refused(refusal.code(), refusal.text()));
            return;
        }
        boolean wasReady = uplink.isReady();
        boolean goesOn = uplink.onRefused(refusal, nowMs);
        if (goesOn) {
            refused = Optional.of(refusal);
            afterLoss(refusal.text(), wasReady, true);
        } else if (opening.isPresent()) {
            endWith(Failure.refused(refusal.code(), refusal.text()));
        } else { // only this link is rejected: requests sent on earlier links may have taken effect
            connectionFailed(refusal.text() + " (" + refusal.code() + ")");
        }
    }

    private void afterLoss(String why, boolean wasReady, boolean goesOn) {
        requests.onLinkLost();
        if (!goesOn) {
            connectionFailed(why);
        } else if (wasReady) {
            outbox.onInterrupted(why);
            interruptions.onDisconnected(why);
        }
    }

    private void connectionFailed(String why) {
        endWith(
                opening.isPresent() && refused.isPresent()
                        ? Failure.refused(refused.get().code(), refused.get().text())
                        : Failure.connectionLost(
                                opening.isPresent() ? why : "the connection to the broker is lost: " + why));
    }

    private void endWith(Failure failure) {
        end = Optional.of(failure);
        interruptions.onEnded();
        outbox.onEnding(failure);
        requests.failAll(failure);
        registry.failWaitingForDestinations(failure);
        for (SessionState session : registry.sessions()) {
            session.producers.values().forEach(producer -> producer.failAll(failure));
        }
        for (ConsumerState consumer : registry.consumers()) {
            consumer.dropPendingAcknowledgments().forEach(completion -> completion.onFailed(failure));
        }
        Optional<Completion<Nothing>> waiting = opening;
        opening = Optional.empty();
        if (waiting.isPresent()) {
            waiting.get().onFailed(failure);
        } else if (failure.kind() != Failure.Kind.CLOSED) {
            outbox.onConnectionFailed(failure);
        }
    }
}
