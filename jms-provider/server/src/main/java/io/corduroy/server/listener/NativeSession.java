package io.corduroy.server.listener;

import io.corduroy.broker.access.Permissions;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.server.admin.InternalClients;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.login.Authentication;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.loop.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * The native side of one connection of another protocol. It is authenticated, authorized, limited and listed like any
 * client, and reaches the partitions that this node leads. Commands to one partition are executed in the order of the calls.
 *
 * <p>Use it on the connection's loop, where all futures complete too. Payloads are not copied and must never change. While
 * the broker applies back-pressure, requests wait here: the caller bounds how many it has outstanding.
 */
public final class NativeSession {

    private static final int READ_REPEATS = 3;
    private static final int MAX_NAME_LENGTH = 255;

    /** Noticing a dead node takes up to 6 s. A read that fails after this time has waited for a leader, and would only wait again. */
    private static final long READ_REPEAT_WINDOW_NS = TimeUnit.MILLISECONDS.toNanos(InternalClients.LEADER_WAIT_MS);

    private record Pending(int partition, CompletableFuture<ServerFrame> response) {}

    private static final class Attachment {
        final long requestId;
        final List<ClientFrame> waiting = new ArrayList<>();
        boolean attached;

        Attachment(long requestId) {
            this.requestId = requestId;
        }
    }

    private final BridgeLink link;
    private final LinkHandler<Frame> server;
    private final Consumer<String> whenEnded;
    private final ArrayDeque<ClientFrame> outgoing = new ArrayDeque<>();
    private final Map<Long, Pending> pending = new LinkedHashMap<>();
    private final Map<Long, List<Map<String, String>>> earlierRows = new HashMap<>();
    private final Map<Integer, Attachment> attachments = new HashMap<>();
    private final CompletableFuture<ServerFrame.Welcome> welcome = new CompletableFuture<>();
    private MetadataImage image = new MetadataImage(0, List.of());
    private CompletableFuture<ServerFrame.Reauthenticated> renewal = new CompletableFuture<>();
    private long lastRequestId;

    private boolean paused;
    private boolean ended;

    /**
     * Counts the connection toward the node's limit.
     *
     * @param whenEnded gets the reason once the session has ended and its requests have failed
     */
    public NativeSession(ClientAcceptor acceptor, Link<?> socket, Consumer<String> whenEnded) {
        this.link = new BridgeLink(socket, this);
        this.whenEnded = whenEnded;
        this.server = acceptor.acceptInVm(link);
        server.onOpen(link);
    }

    /** Authenticates, once and before any request. Without a user name the certificate or anonymous access applies. */
    public CompletableFuture<ServerFrame.Welcome> logIn(String user, String password, String product) {
        UUID id = UUID.randomUUID();
        ClientInstanceId instance = new ClientInstanceId(id.getMostSignificantBits(), id.getLeastSignificantBits());
        send(new ClientFrame.Hello(
                ProtocolVersion.OLDEST, ProtocolVersion.NEWEST, instance, "", user, password, 0, false, product));
        return welcome;
    }

    /** Logs in, once and before any request, with the result of an exchange that has revealed no password. */
    public CompletableFuture<ServerFrame.Welcome> logIn(
            String user, CompletionStage<Authentication> result, String product) {
        link.authenticateWith(result);
        return logIn(user, "", product);
    }

    /** Sets what lists show as the client ID. The first name that is not empty stays. */
    public void nameClient(String name) {
        if (link.clientName.isEmpty()) {
            link.clientName = name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH));
        }
    }

    /** Presents a newer access token, after the previous call has completed. A refusal ends the session. */
    public CompletableFuture<ServerFrame.Reauthenticated> renew(String token) {
        if (!ended) {
            renewal = new CompletableFuture<>();
            send(new ClientFrame.Reauthenticate(token));
        }
        return renewal;
    }

    /** How long the login stays valid; 0 if it does not expire. */
    public long lifetimeMs() {
        return ClientAcceptor.loginLifetimeMs(server);
    }

    /** The result of the login, which must have succeeded. */
    public ServerFrame.Welcome welcome() {
        return Objects.requireNonNull(welcome.getNow(null), "the session is not authenticated");
    }

    /** The current leaders. */
    public MetadataImage image() {
        return image;
    }

    /** The ID of this node. */
    public int node() {
        return welcome().node();
    }

    /** The client's address and port. */
    public String peer() {
        return link.peer();
    }

    /** The connection's loop. */
    public Loop loop() {
        return link.loop();
    }

    /** Whether requests wait because the user has exceeded the rate limit. */
    public boolean isThrottled() {
        return ClientAcceptor.isThrottled(server);
    }

    /** For how long requests will still wait because of the rate limit. */
    public int throttleMs() {
        return (int) Math.min(Integer.MAX_VALUE, ClientAcceptor.throttleMs(server));
    }

    /** The user's rights as this node knows them. The login must have succeeded. */
    public Permissions permissions() {
        return ClientAcceptor.permissionsOf(server);
    }

    /** Whether this node leads a partition, according to the image. */
    public boolean leads(int partition) {
        return partition >= 1
                && partition <= image.partitions().size()
                && image.partitions().get(partition - 1).leaderNode() == node();
    }

    /**
     * Sends a command, attaching to its partition first if necessary.
     *
     * @param command builds the command from its request ID
     * @return the response, which may be {@link ServerFrame.Failed}; never completes exceptionally
     */
    public CompletableFuture<ServerFrame> request(int partition, LongFunction<? extends ClientFrame.Command> command) {
        long id = ++lastRequestId;
        if (ended || (partition != 0 && !leads(partition))) {
            return CompletableFuture.completedFuture(new ServerFrame.Failed(
                    partition,
                    id,
                    ErrorCode.NOT_LEADER,
                    ended ? "the connection is closed" : "this node does not lead partition " + partition));
        }
        ClientFrame.Command frame = command.apply(id);
        CompletableFuture<ServerFrame> response = new CompletableFuture<>();
        pending.put(id, new Pending(partition, response));
        Attachment attachment = partition == 0 ? null : attach(partition);
        if (attachment == null || attachment.attached) {
            send(frame);
        } else {
            attachment.waiting.add(frame);
        }
        return response;
    }

    /** As {@link #request(int, LongFunction)}, but a rejection becomes a {@link RequestFailure}. */
    public <T> CompletableFuture<T> request(
            int partition, Class<T> type, LongFunction<? extends ClientFrame.Command> command) {
        return request(partition, command).thenApply(response -> {
            if (response instanceof ServerFrame.Failed failed) {
                throw new RequestFailure(failed.code(), failed.text());
            }
            return type.cast(response);
        });
    }

    /**
     * Runs a verb on the whole cluster with the user's rights; fails with a {@link RequestFailure}. A read-only verb is
     * repeated if a change of leader interrupts it, because other protocols' clients may not retry that failure.
     */
    public CompletableFuture<List<Map<String, String>>> admin(AdminVerb verb, Map<String, String> arguments) {
        return admin(verb, arguments, verb.isReadOnly() ? READ_REPEATS : 0, loop().nowNs());
    }

    private CompletableFuture<List<Map<String, String>>> admin(
            AdminVerb verb, Map<String, String> arguments, int repeats, long startNs) {
        return request(0, id -> new ClientFrame.Admin(0, id, verb.key(), arguments))
                .thenCompose(response -> {
                    if (!(response instanceof ServerFrame.Failed failed)) {
                        return CompletableFuture.completedFuture(((ServerFrame.Rows) response).rows());
                    }
                    if (failed.code() == ErrorCode.NOT_LEADER
                            && repeats > 0
                            && loop().nowNs() - startNs < READ_REPEAT_WINDOW_NS) {
                        return admin(verb, arguments, repeats - 1, startNs);
                    }
                    throw new RequestFailure(failed.code(), failed.text());
                });
    }

    /** Already true while the end fails the outstanding requests. */
    public boolean hasEnded() {
        return ended;
    }

    /** Ends the session and fails its outstanding requests. Idempotent. */
    public void close(String reason) {
        if (!ended && welcome.isDone()) {
            server.onFrame(link, new ClientFrame.Bye());
        }
        end(ErrorCode.SHUTTING_DOWN, reason);
    }

    private Attachment attach(int partition) {
        Attachment attachment = attachments.get(partition);
        if (attachment == null) {
            attachment = new Attachment(++lastRequestId);
            attachments.put(partition, attachment);
            send(new ClientFrame.Attach(partition, attachment.requestId));
        }
        return attachment;
    }

    private void send(ClientFrame frame) {
        outgoing.add(frame);
        flush();
    }

    void setPaused(boolean pause) {
        paused = pause;
    }

    void flush() {
        while (!paused && !ended && !outgoing.isEmpty()) {
            server.onFrame(link, outgoing.remove());
            server.onTurnEnd(link);
        }
    }

    void onFrame(ServerFrame frame) {
        if (ended) {
            return;
        }
        if (frame instanceof ServerFrame.MoreRows page) {
            earlierRows
                    .computeIfAbsent(page.requestId(), any -> new ArrayList<>())
                    .addAll(page.rows());
            return;
        }
        Pending request = pending.remove(frame.requestId());
        ServerFrame whole = withEarlierRows(frame);
        if (request != null) {
            request.response().complete(whole);
        } else if (frame instanceof ServerFrame.Welcome accepted) {
            image = accepted.image();
            welcome.complete(accepted);
        } else if (frame instanceof ServerFrame.Reauthenticated response) {
            renewal.complete(response);
        } else if (frame instanceof ServerFrame.Image changed) {
            image = changed.image();
        } else if (frame instanceof ServerFrame.Refused refused) {
            end(refused.code(), refused.text());
        } else {
            Attachment attachment = attachments.get(frame.partition());
            if (attachment != null && attachment.requestId == frame.requestId()) {
                onAttachResponse(attachment, frame);
            }
        }
    }

    private ServerFrame withEarlierRows(ServerFrame frame) {
        List<Map<String, String>> rows = earlierRows.isEmpty() ? null : earlierRows.remove(frame.requestId());
        if (rows == null || !(frame instanceof ServerFrame.Rows last)) {
            return frame;
        }
        rows.addAll(last.rows());
        return new ServerFrame.Rows(last.partition(), last.requestId(), rows);
    }

    /** An Attach also fails after it has succeeded, when the node stops leading the partition. */
    private void onAttachResponse(Attachment attachment, ServerFrame frame) {
        int partition = frame.partition();
        if (frame instanceof ServerFrame.Failed failed) {
            attachments.remove(partition);
            outgoing.removeIf(each -> each instanceof ClientFrame.Command command && command.partition() == partition);
            fail(request -> request.partition() == partition, failed.code(), failed.text());
        } else {
            attachment.attached = true;
            outgoing.add(new ClientFrame.Resumed(partition, ++lastRequestId));
            outgoing.addAll(attachment.waiting);
            attachment.waiting.clear();
            flush();
        }
    }

    void end(ErrorCode code, String reason) {
        if (!ended) {
            ended = true;
            outgoing.clear();
            server.onClosed(link, new CloseReason(CloseReason.Kind.LOCAL, reason));
            welcome.completeExceptionally(new RequestFailure(code, reason));
            renewal.completeExceptionally(new RequestFailure(code, reason));
            fail(request -> true, ErrorCode.NOT_LEADER, reason);
            whenEnded.accept(reason);
        }
    }

    private void fail(Predicate<Pending> affected, ErrorCode code, String text) {
        List<Pending> failed = pending.values().stream().filter(affected).toList();
        pending.values().removeIf(affected);
        failed.forEach(each -> each.response().complete(new ServerFrame.Failed(each.partition(), 0, code, text)));
    }
}
