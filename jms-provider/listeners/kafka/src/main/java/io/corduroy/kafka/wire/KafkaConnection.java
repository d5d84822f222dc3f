package io.corduroy.kafka.wire;

import io.corduroy.kafka.api.Acceptance;
import io.corduroy.kafka.api.ApiTable;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.ConnectionState;
import io.corduroy.kafka.api.FailureLog;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.kafka.api.MemoryBudget;
import io.corduroy.kafka.api.RequestMemory;
import io.corduroy.server.listener.ListenerContext;
import io.corduroy.server.listener.NativeSession;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.server.text.Printable;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.RefusalLog;
import io.corduroy.transport.codec.MalformedFrameException;
import io.corduroy.transport.loop.Cancellable;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection. Requests take effect and get their responses in the order of arrival. Consecutive Produce
 * requests overlap, so that they share an fsync; any other request runs alone. All state belongs to the link's loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the callbacks handle their own failures
public final class KafkaConnection implements LinkHandler<KafkaFrame> {

    private static final Logger LOG = LoggerFactory.getLogger(KafkaConnection.class);
    private static final int MAX_RUNNING = 256;
    private static final int MAX_RUNNING_BYTES = 4 * 1024 * 1024;
    private static final int MAX_WAITING = 256;
    private static final int MAX_WAITING_BYTES = 256 * 1024;
    private static final int MAX_STARTS_PER_TURN = 64;
    private static final int HEADER_BYTES = 8;
    private static final int DRAIN_TIMEOUT_MS = 30_000;
    private static final int STALL_MS = 10_000;

    /** Why a connection is rejected. Each has its own rate limit in the log. */
    private enum Cause {
        KAFKA_PROTOCOL,
        KAFKA_LOGIN,
        KAFKA_MEMORY,
        KAFKA_REQUEST
    }

    private record Exchange(KafkaRequest request, CompletableFuture<? extends ApiMessage> response) {
        boolean isLongPoll() {
            ApiKeys key = request.header().apiKey();
            return key == ApiKeys.FETCH || key == ApiKeys.JOIN_GROUP || key == ApiKeys.SYNC_GROUP;
        }

        boolean isProduce() {
            return request.header().apiKey() == ApiKeys.PRODUCE;
        }
    }

    private final ListenerContext context;
    private final ApiTable apis;
    private final Link<KafkaFrame> link;
    private final NativeSession session;
    private final KafkaHandshake handshake;
    private final ConnectionState state;
    private final RequestMemory memory;
    private final RefusalLog refusals;
    private final FailureLog failures;
    private final ArrayDeque<ByteBuffer> waiting = new ArrayDeque<>();
    private final ArrayDeque<Exchange> running = new ArrayDeque<>();
    private final Runnable onMemory = this::retryWithMemory;
    private long waitingBytes;
    private @Nullable Cancellable stallTimer;
    private long responses;
    private boolean loggingIn;
    private boolean awaitsMemory;
    private boolean writingRecords;
    private boolean advancing;
    private boolean yielding;
    private boolean paused;
    private boolean disconnected;
    private boolean discarding;
    private boolean ended;

    /** Call on the link's loop, when the link opens. */
    public KafkaConnection(
            ListenerContext context,
            ApiTable apis,
            MemoryBudget records,
            RequestMemory.Budgets requests,
            RefusalLog refusals,
            Link<KafkaFrame> link) {
        this.context = context;
        this.apis = apis;
        this.link = link;
        this.state = new ConnectionState(records);
        state.get(Acceptance.class, () -> Acceptance.at(context.monotonicMs()));
        this.memory = new RequestMemory(requests);
        this.refusals = refusals;
        this.failures = new FailureLog(refusals);
        this.session = new NativeSession(context.acceptor(), link, this::end);
        this.handshake =
                new KafkaHandshake(apis, session, state, context.authenticator(), new NodeCheck(context.topology()));
    }

    /** A client that needs no password may stay idle, or begin with a large request. */
    @Override
    public void onOpen(Link<KafkaFrame> opened) {
        context.authenticator()
                .identify(new Authenticator.Login("", "", link.peer(), link.peerCertificate()))
                .thenAccept(result -> {
                    if (result.isAccepted()) {
                        link.raiseFrameLimit();
                    }
                });
    }

    @Override
    public void onFrame(Link<KafkaFrame> from, KafkaFrame frame) {
        ByteBuffer bytes = frame.parts().get(0);
        if (handshake.expectsBareToken()) {
            onBareToken(bytes);
        } else if (bytes.remaining() < HEADER_BYTES) {
            reject(Cause.KAFKA_PROTOCOL, "malformed Kafka request: it is shorter than a header");
        } else if (waiting.isEmpty() && !discarding && !needsLogin(bytes) && mayStart(bytes) && start(bytes)) {
            advance();
        } else if (!ended && ((!paused && !discarding) || keepsAbandoned(bytes))) {
            waitingBytes += bytes.remaining();
            memory.holdCopy(bytes.remaining());
            waiting.add(ByteBuffer.allocate(bytes.remaining()).put(bytes).flip());
            advance();
        }
    }

    /** A request arrives during a pause only if the client is gone: the transport then delivers all held input. */
    private boolean keepsAbandoned(ByteBuffer request) {
        if (discarding || (waiting.size() >= MAX_WAITING && !isProduce(request))) {
            return false;
        }
        discarding = !memory.admitAbandoned(request.remaining());
        if (discarding) {
            refusals.refused(
                    link.peer(),
                    Cause.KAFKA_MEMORY,
                    "the memory for requests of disconnected clients is used up, and its last ones are discarded;"
                            + " use acks=1, or raise the heap");
        }
        return !discarding;
    }

    @Override
    public void onWritable(Link<KafkaFrame> from) {
        advance();
    }

    @Override
    public void onFault(Link<KafkaFrame> from, CloseReason reason) {
        if (reason.kind() == CloseReason.Kind.READ_IDLE) {
            LOG.info("closing an idle Kafka connection: peer={} reason={}", link.peer(), reason.text());
            end(reason.text());
        } else {
            reject(reason.kind(), reason.text());
        }
    }

    @Override
    public boolean drainsOnDisconnect() {
        return true;
    }

    /** A producer with acks=0 disconnects without waiting, and what it has sent is still appended. */
    @Override
    public void onClosed(Link<KafkaFrame> from, CloseReason reason) {
        disconnected = true;
        if (reason.kind() == CloseReason.Kind.LOOP_STOPPED) {
            end(reason.text());
        }
        advance();
        if (!ended) {
            limitDraining();
        }
    }

    /** The time in which the rate limit holds up the last requests does not count. */
    private void limitDraining() {
        long before = responses;
        link.loop().schedule(DRAIN_TIMEOUT_MS, () -> {
            if (!ended && (responses != before || session.isThrottled())) {
                limitDraining();
            } else if (!ended) {
                reject(
                        Cause.KAFKA_REQUEST,
                        "the client has disconnected and none of its requests has completed for "
                                + DRAIN_TIMEOUT_MS / 1_000 + " s, so its last Produce requests are discarded");
            }
        });
    }

    private static boolean isProduce(ByteBuffer request) {
        return request.getShort(request.position()) == ApiKeys.PRODUCE.id;
    }

    private boolean needsLogin(ByteBuffer request) {
        return !handshake.isAuthenticated() && !KafkaHandshake.covers(request.getShort(request.position()));
    }

    private boolean mayStart(ByteBuffer request) {
        if (ended
                || session.hasEnded()
                || loggingIn
                || awaitsMemory
                || !state.started().isDone()
                || !(disconnected || (link.isWritable() && !writingRecords))) {
            return false;
        }
        return running.isEmpty()
                || (isProduce(request)
                        && running.getLast().isProduce()
                        && running.size() < MAX_RUNNING
                        && !holdsTooMuch());
    }

    private boolean holdsTooMuch() {
        return state.heldBytes() >= (state.isMemoryLow() ? MAX_WAITING_BYTES : MAX_RUNNING_BYTES);
    }

    /** Returns false if the request has to wait for memory. It is parsed again then, because its bytes take less heap. */
    private boolean start(ByteBuffer bytes) {
        KafkaRequest request;
        try {
            request = KafkaRequest.parse(bytes);
        } catch (MalformedFrameException e) {
            reject(Cause.KAFKA_PROTOCOL, String.valueOf(e.getMessage()));
            return true;
        }
        if (!memory.tryHoldParsed(request.footprintBytes(), onMemory)) {
            awaitsMemory = true;
            return false;
        }
        KafkaTrace.onReceived(link, request);
        holdIfProduce(request, request.footprintBytes());
        CompletableFuture<? extends ApiMessage> response;
        try {
            response = dispatch(request);
        } catch (RuntimeException e) {
            response = CompletableFuture.failedFuture(e);
        }
        running.add(new Exchange(request, response));
        response.whenComplete((result, failure) -> advance());
        if (!state.started().isDone()) {
            state.started().thenRun(this::advance);
        }
        return true;
    }

    /** Any thread. A connection that cannot use its turn passes it on. */
    private void retryWithMemory() {
        LoopTasks.queue(link.loop(), () -> {
            awaitsMemory = false;
            advance();
            if (!awaitsMemory) {
                memory.leaveLine(onMemory);
            }
        });
    }

    private void holdIfProduce(KafkaRequest request, long bytes) {
        if (request.header().apiKey() == ApiKeys.PRODUCE) {
            state.hold(bytes); // limits how many overlap
        }
    }

    private CompletableFuture<? extends ApiMessage> dispatch(KafkaRequest request) {
        RequestHeader header = request.header();
        String clientId = Objects.requireNonNullElse(header.clientId(), "");
        session.nameClient(clientId);
        if (KafkaHandshake.covers(header.apiKey().id)) {
            return handshake.handle(request);
        }
        Call call = new Call(header.apiVersion(), clientId, session, apis.state(), state, memory, failures);
        return apis.handler(header.apiKey(), header.apiVersion())
                .orElseThrow(() -> Errors.UNSUPPORTED_VERSION.exception(
                        "Corduroy does not support " + header.apiKey().name + " version " + header.apiVersion()))
                .handle(call, request.body().data());
    }

    /** Sends the responses that are due and starts the requests that may run. */
    private void advance() {
        if (advancing) {
            return;
        }
        advancing = true;
        try {
            int starts = 0;
            while (!ended) {
                if (!running.isEmpty() && running.element().response().isDone()) {
                    respond(running.remove());
                } else if (waiting.isEmpty() || yielding || !mayStart(waiting.element())) {
                    adjustReading();
                    watchForStall();
                    return;
                } else if (needsLogin(waiting.element())) {
                    logIn();
                } else if (++starts > MAX_STARTS_PER_TURN) {
                    continueInNextTurn();
                } else {
                    startWaiting();
                }
            }
        } catch (RuntimeException e) {
            LOG.error("a Kafka response could not be written: peer={}", link.peer(), e);
            end("internal error");
        } finally {
            advancing = false;
        }
    }

    private void startWaiting() {
        ByteBuffer next = waiting.remove();
        int bytes = next.remaining();
        if (start(next)) {
            waitingBytes -= bytes;
            memory.holdCopy(-bytes);
        } else {
            waiting.addFirst(next);
        }
    }

    private void continueInNextTurn() {
        yielding = true;
        link.loop().schedule(0, () -> {
            yielding = false;
            advance();
        });
    }

    private void adjustReading() {
        boolean full = waiting.size() >= MAX_WAITING
                || waitingBytes >= MAX_WAITING_BYTES
                || !state.started().isDone()
                || (!running.isEmpty() && running.getLast().isProduce() && holdsTooMuch());
        if (disconnected) {
            if (running.stream().noneMatch(Exchange::isProduce)
                    && waiting.stream().noneMatch(KafkaConnection::isProduce)) {
                end("closed by the client");
            }
        } else if (full && !paused) {
            link.pauseReading();
        } else if (paused && !full) {
            link.resumeReading();
        }
        paused = full;
    }

    /** A long poll, a rate limit or a client that does not read must not keep memory for which others wait. */
    private void watchForStall() {
        if (stallTimer != null || ended || !memory.holdsMuch()) {
            return;
        }
        long before = responses;
        stallTimer = link.loop().schedule(STALL_MS, () -> {
            stallTimer = null;
            if (responses == before && !awaitsServer() && memory.blocksOthers()) {
                reject(Cause.KAFKA_MEMORY, "its requests have stalled while other connections wait for their memory");
            }
            watchForStall();
        });
    }

    /** Whether it waits for memory, a leader or the log, and not for a time that the client or its rate limit has set. */
    private boolean awaitsServer() {
        return running.isEmpty() ? awaitsMemory : !running.element().isLongPoll() && !session.isThrottled();
    }

    private void logIn() {
        loggingIn = true;
        handshake.logInWithoutSasl().whenComplete((done, failure) -> {
            loggingIn = false;
            if (failure != null) {
                reject(
                        Cause.KAFKA_LOGIN,
                        "login without SASL failed: " + KafkaErrors.of(failure).message());
            }
            advance();
        });
    }

    /** This framing has no errors, so a failure only closes the connection. */
    private void onBareToken(ByteBuffer bytes) {
        if (ended) {
            return;
        }
        byte[] token = new byte[Math.min(bytes.remaining(), SaslLogin.maxTokenBytes(context.authenticator()) + 1)];
        bytes.get(token);
        loggingIn = true;
        Futures.attempt(() -> handshake.onToken(token)).whenComplete((next, failure) -> {
            loggingIn = false;
            if (failure != null) {
                reject(
                        Cause.KAFKA_LOGIN,
                        "SASL login failed: " + KafkaErrors.of(failure).message());
            } else if (!ended) {
                link.send(new KafkaFrame(List.of(ByteBuffer.wrap(next))));
                advance();
            }
        });
    }

    private void respond(Exchange exchange) {
        KafkaRequest request = exchange.request();
        responses++;
        memory.holdParsed(-request.footprintBytes());
        holdIfProduce(request, -request.footprintBytes());
        if (state.isMisrouted()) {
            reject(Cause.KAFKA_REQUEST, "the client meant another node: check DNS and kafka.advertised");
            return;
        }
        ApiMessage body;
        try {
            body = exchange.response().join();
        } catch (CompletionException e) {
            ApiError error = KafkaErrors.of(e);
            // Clients give up after any SASL error, but retry after a disconnection.
            boolean loginUnavailable = handshake.hasFailed() && !(error.exception() instanceof AuthenticationException);
            if (loginUnavailable || !request.canReportFailure()) {
                reject(loginUnavailable ? Cause.KAFKA_LOGIN : Cause.KAFKA_REQUEST, error.message());
                return;
            }
            body = request.body().getErrorResponse(0, error.exception()).data();
        }
        if (!request.expectsResponse()) {
            return;
        }
        KafkaFrame frame = KafkaFrame.response(
                request.header().correlationId(), body, request.body().version());
        if (handshake.hasFailed()) {
            KafkaTrace.onSending(link, request, body);
            link.closeAfter(frame, "authentication failed");
            end("authentication failed");
        } else if (exchange.isProduce() || !session.hasEnded()) { // admin clients retry only after a disconnection
            KafkaTrace.onSending(link, request, body);
            link.send(frame);
            state.drainDeferred(link::whenWritten);
            if (request.header().apiKey() == ApiKeys.FETCH) {
                holdBackUntilWritten();
            }
        }
    }

    /** A client that does not read its socket then ties up one response only. */
    private void holdBackUntilWritten() {
        writingRecords = true;
        link.whenWritten(() -> {
            writingRecords = false;
            advance();
        });
    }

    private void reject(Enum<?> cause, String reason) {
        refusals.refused(link.peer(), cause, Printable.line(reason));
        end(reason);
    }

    private void end(String reason) {
        if (!ended) {
            ended = true;
            waiting.clear();
            running.clear();
            state.close();
            memory.leaveLine(onMemory);
            memory.close();
            if (stallTimer != null) {
                stallTimer.cancel();
            }
            boolean endedByServer = session.hasEnded();
            session.close(reason);
            if (link.isOpen() && endedByServer) {
                link.closeAfterQueued(reason); // a producer would repeat a batch whose response is dropped
            } else if (link.isOpen()) {
                link.close(reason);
            }
            state.drainDeferred(link::whenWritten);
        }
    }
}
