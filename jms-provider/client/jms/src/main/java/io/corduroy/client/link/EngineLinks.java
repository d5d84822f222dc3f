package io.corduroy.client.link;

import static io.corduroy.client.link.ConnectionCore.nowMs;

import io.corduroy.client.engine.BrokerClock;
import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.EngineTuning;
import io.corduroy.client.engine.SendRuns;
import io.corduroy.client.oauth.TokenCache;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.Heartbeat;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.loop.Loop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The links of one engine: dials them, writes the engine's frames and passes their events on. Methods need the executor's lock. */
final class EngineLinks {
    final ReceiptWriter receipts = new ReceiptWriter();
    final AcknowledgmentWrites acknowledgmentWrites;

    /** Completes when the last link has closed after {@link #onClosing}. */
    final CloseLatch ended = new CloseLatch();

    private final LinkConnector connector;
    private final SocketSharing sharing;
    private final Loop loop;
    private final SendPacing pacing;
    private final ClientEngine engine;
    private final EngineExecutor executor;
    private final ConnectionStatus status;
    private final TokenLogin.@Nullable Shared tokenLogins;

    private final Map<Integer, EngineLink> links = new HashMap<>();

    private final SendRuns runs = new SendRuns(this::write, EngineTuning.DEFAULTS);
    private final List<Frame> gathered = new ArrayList<>();
    private @Nullable Link<Frame> gatheredFor;
    private boolean closing;
    private boolean plannedLoss;
    private volatile BrokerClock brokerClock = BrokerClock.LOCAL;

    EngineLinks(
            LinkConnector connector,
            Loop loop,
            SendPacing pacing,
            ClientEngine engine,
            EngineExecutor executor,
            ConnectionStatus status,
            @Nullable TokenCache tokens) {
        this.connector = connector;
        this.sharing = connector.sharing();
        this.loop = loop;
        this.pacing = pacing;
        this.engine = engine;
        this.executor = executor;
        this.status = status;
        this.tokenLogins = tokens == null ? null : new TokenLogin.Shared(tokens);
        this.acknowledgmentWrites =
                new AcknowledgmentWrites(engine, task -> executor.post(unused -> task.run()), sharing);
    }

    /** Any thread may call this without the lock. */
    BrokerClock brokerClock() {
        return brokerClock;
    }

    /** Whether the engine is handling a server shutdown or a move from a shared socket. */
    boolean isLossPlanned() {
        return plannedLoss;
    }

    void onTimer() {
        receipts.revokeAll();
        plannedLoss = false;
    }

    void allowReceipts(Delivery delivery) {
        engine.receiptRouteOf(delivery).ifPresent(route -> {
            Link<Frame> link = link(route.link());
            if (link != null && !sharing.isLeaving(link)) {
                receipts.grant(delivery, route, link);
            }
        });
    }

    void flush() {
        runs.flush();
        writeGathered();
    }

    private @Nullable Link<Frame> link(int number) {
        EngineLink found = links.get(number);
        return found == null ? null : found.link;
    }

    void connect(int number, String address) {
        EngineLink opening = new EngineLink(number);
        links.put(number, opening);
        opening.dial(address);
    }

    void send(int number, ClientFrame frame) {
        EngineLink to = links.get(number);
        if (to != null) {
            to.send(frame);
        }
    }

    private void write(ClientFrame frame, int number) {
        Link<Frame> link = link(number);
        if (link != null) {
            if (loop.inLoop()) {
                link.send(frame);
            } else {
                gather(link, frame);
            }
            if (frame instanceof ClientFrame.Acknowledge acknowledge) {
                acknowledgmentWrites.onSent(acknowledge.partition(), link);
            } else if (frame instanceof ClientFrame.Processing processing) {
                acknowledgmentWrites.onSent(processing.partition(), link);
            }
        }
    }

    /** An application thread writes the frames of its turn together. */
    private void gather(Link<Frame> link, ClientFrame frame) {
        if (link != gatheredFor) {
            writeGathered();
            gatheredFor = link;
        }
        gathered.add(frame);
    }

    private void writeGathered() {
        Link<Frame> link = gatheredFor;
        if (link != null) {
            gatheredFor = null;
            try {
                link.sendNow(gathered);
            } finally {
                gathered.clear();
            }
        }
    }

    void onWelcome(int number, ServerFrame.Welcome welcome) {
        Link<Frame> link = link(number);
        if (link != null) {
            link.raiseFrameLimit();
            link.allowBypass();
            status.onLinkInUse(link);
            link.setReadIdle(Heartbeat.MISSED_AT_MOST * welcome.heartbeatMs());
            if (welcome.heartbeatMs() != 0) {
                link.lowerWriteIdle(welcome.heartbeatMs());
            }
        }
    }

    void close(int number, String reason) {
        flush();
        Link<Frame> ending = link(number);
        links.remove(number);
        if (ending != null) {
            ending.close(reason);
        }
    }

    void closeAfter(int number, ClientFrame lastFrame) {
        Link<Frame> link = link(number);
        if (link != null) {
            flush();
            link.closeAfter(lastFrame, "the connection is closed");
        }
    }

    void closeAll(String reason) {
        List.copyOf(links.keySet()).forEach(number -> close(number, reason));
    }

    /** Runs the action that ends the engine. The engine is not told of links that close from now on. */
    void onClosing(Runnable end) {
        closing = true;
        end.run();
        if (links.isEmpty()) {
            ended.complete();
        }
    }

    /** One of the engine's links. */
    private final class EngineLink implements LinkHandler<Frame> {
        private final int number;
        private final RequestTimer requests = new RequestTimer(pacing, System::nanoTime);
        private @Nullable Link<Frame> link;
        private @Nullable TokenLogin login;
        private long openedMs;

        EngineLink(int number) {
            this.number = number;
        }

        void dial(String address) {
            login = tokenLogins == null ? null : new TokenLogin(tokenLogins, this);
            link = connector.dial(loop, address, login == null ? this : login);
        }

        @Override
        public void onOpen(Link<Frame> opened) {
            try {
                if (executor.enter() && links.get(number) == this) {
                    openedMs = nowMs();
                    engine.onLinkOpened(number);
                }
            } catch (Error e) {
                executor.onError(e);
            }
        }

        @Override
        public void onFrame(Link<Frame> from, Frame frame) {
            try {
                if (executor.enter()) {
                    read(frame);
                }
            } catch (Error e) {
                executor.onError(e);
            }
        }

        private void read(Frame frame) {
            receipts.onFrame(frame);
            if (frame instanceof ServerFrame received && links.get(number) == this) {
                status.onFrame();
                requests.onReceived(received);

                if (received instanceof ServerFrame.Welcome welcome && welcome.timeMs() != 0) {
                    brokerClock = brokerClock.withSample(
                            welcome.timeMs(), nowMs() - openedMs, connector.wallClockMs(), nowMs());
                } else if (received instanceof ServerFrame.Clock clock) {
                    brokerClock = brokerClock.withSample(clock.timeMs(), 0, connector.wallClockMs(), nowMs());
                } else if (received instanceof ServerFrame.Throttled throttled) {
                    status.onThrottled(throttled.pauseMs());
                }
                plannedLoss =
                        received instanceof ServerFrame.Refused refused && refused.code() == ErrorCode.SHUTTING_DOWN;
                engine.onFrame(number, received, nowMs());
            }
        }

        private void send(ClientFrame frame) {
            requests.onSent(frame);
            runs.send(
                    number,
                    login != null && frame instanceof ClientFrame.Hello hello ? login.withToken(hello) : frame,
                    connector.isRemote());
        }

        @Override
        public void onIdle(Link<Frame> idle) {
            idle.send(Heartbeat.INSTANCE);
        }

        @Override
        public void onClosed(Link<Frame> closed, CloseReason reason) {
            try {
                if (executor.error() == null && executor.enter()) {
                    onLost(closed, reason);
                }
            } catch (Error e) {
                executor.onError(e);
            }
        }

        private void onLost(Link<Frame> closed, CloseReason reason) {
            receipts.revokeAll();
            if (!links.remove(number, this)) {
                return;
            }
            if (!closing) {
                String why =
                        reason.text().contains(closed.peer()) ? reason.text() : closed.peer() + ": " + reason.text();
                status.onLinkClosed(why);
                plannedLoss = reason.kind() == CloseReason.Kind.LOCAL && sharing.isLeaving(closed);
                engine.onLinkClosed(number, why, nowMs());
            } else if (links.isEmpty()) {
                ended.complete();
            }
        }
    }
}
