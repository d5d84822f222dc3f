package io.corduroy.server.link;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.partition.ClientLogin;
import io.corduroy.server.partition.MirrorGateway;
import io.corduroy.transport.Link;
import io.corduroy.transport.loop.Cancellable;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Authorizes a link's mirror requests, and limits how many are in progress. Owned by the link's loop. */
final class MirrorCalls {

    /** Further requests wait in the socket, so a stalled mirror holds no more responses than this. */
    private static final int MAX_IN_PROGRESS = 4;

    /** A dead link would otherwise keep its share of the node's room until TCP gives up. */
    private static final int WRITE_TIMEOUT_MS = 30_000;

    /** How long reads rely on the last check of the user's rights. Every other request is checked. */
    private static final long AUTHORIZED_NS = TimeUnit.SECONDS.toNanos(5);

    private final ServerLink owner;
    private final ClientLogin client;
    private final LinkContext context;
    private final AdminEndpoint admin;
    private final MirrorGateway gateway;
    private final Semaphore room;
    private int inProgress;
    private boolean audited;
    private @Nullable Long authorizedAtNs;

    MirrorCalls(
            ServerLink owner,
            ClientLogin client,
            LinkContext context,
            AdminEndpoint admin,
            MirrorGateway gateway,
            Semaphore room) {
        this.room = room;
        this.owner = owner;
        this.client = client;
        this.context = context;
        this.admin = admin;
        this.gateway = gateway;
    }

    void onCall(ClientFrame.MirrorCall call) {
        long id = call.requestId();
        if (++inProgress == MAX_IN_PROGRESS) {
            owner.pauses().add(ReadingPauses.MIRROR);
        }
        MirrorRequest request;
        try {
            request = MirrorRequest.decode(call.request());
        } catch (IllegalArgumentException e) {
            refuse(id, ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
            return;
        }
        boolean reads = request instanceof MirrorRequest.Fetch || request instanceof MirrorRequest.ReadFile;
        if (context.cluster().level() == 0) {
            refuse(id, ErrorCode.NOT_LEADER, AdminEndpoint.NOT_JOINED);
        } else if (reads && authorizedAtNs != null && nowNs() - authorizedAtNs < AUTHORIZED_NS) {
            execute(id, request);
        } else {
            authorize(id, request);
        }
    }

    private void authorize(long id, MirrorRequest request) {
        String change = request instanceof MirrorRequest.Unfence
                ? "mirror.unfence"
                : request instanceof MirrorRequest.BeginSwitch || request instanceof MirrorRequest.DecideSwitch
                        ? "mirror.switch"
                        : "";
        authorizedAtNs = null;
        admin.authorizeMirror(
                client,
                change.isEmpty() ? "mirror.copy" : change,
                !change.isEmpty() || !audited,
                Completion.of(
                        (Nothing allowed) -> owner.onLoop(() -> {
                            authorizedAtNs = nowNs();
                            audited |= change.isEmpty();
                            execute(id, request);
                        }),
                        failure -> refuse(id, failure.code(), failure.text())));
    }

    private void execute(long id, MirrorRequest request) {
        if (!room.tryAcquire()) {
            refuse(id, ErrorCode.RESOURCE_EXHAUSTED, "this node has too many mirror requests in progress");
            return;
        }
        CompletableFuture<ByteBuffer> unused = gateway.execute(request)
                .whenComplete((response, failure) -> respond(
                        failure == null ? new ServerFrame.MirrorReply(id, response) : refusal(id, failure),
                        room::release));
    }

    private static ServerFrame refusal(long id, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return new ServerFrame.Failed(
                0,
                id,
                cause instanceof MirrorGateway.FenceConflict ? ErrorCode.IN_USE : ErrorCode.RESOURCE_EXHAUSTED,
                String.valueOf(cause.getMessage()));
    }

    /** Any thread. */
    private void refuse(long id, ErrorCode code, String text) {
        respond(new ServerFrame.Failed(0, id, code, text), () -> {});
    }

    /** Any thread. */
    private void respond(ServerFrame frame, Runnable whenWritten) {
        owner.onLoop(() -> {
            Link<Frame> link = owner.link();
            Cancellable timeout =
                    link.loop().schedule(WRITE_TIMEOUT_MS, () -> link.close("the mirror has stopped reading"));
            owner.send(frame);
            link.whenWritten(() -> owner.onLoop(() -> {
                timeout.cancel();
                whenWritten.run();
                onWritten();
            }));
        });
    }

    private void onWritten() {
        if (inProgress-- == MAX_IN_PROGRESS) {
            owner.pauses().remove(ReadingPauses.MIRROR);
        }
    }

    private long nowNs() {
        return owner.link().loop().nowNs();
    }
}
