package io.corduroy.server.link;

import io.corduroy.broker.access.AuditLog;
import io.corduroy.broker.state.client.ProducerSequences;
import io.corduroy.protocol.admin.Inspection;
import io.corduroy.protocol.codec.FrameCheck;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.protocol.value.AccessTokens;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.protocol.value.WireFeature;
import io.corduroy.server.access.UserQuota;
import io.corduroy.server.login.Authentication;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Identity;
import io.corduroy.server.login.PasswordProof;
import io.corduroy.server.partition.ClientLogin;
import io.corduroy.transport.Link;
import io.corduroy.transport.loop.Cancellable;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a link from Hello to Welcome: negotiates the protocol version, authenticates the client, registers it and
 * applies its user's connection limit. Owned by the link's loop.
 */
final class ClientHandshake {
    private static final Logger LOG = LoggerFactory.getLogger(ClientHandshake.class);

    private static final int PROOF_BYTES = 128;

    /** Less than a client waits for a node that checks a password. */
    private static final int PENDING_MS = 5_000;

    private final ServerLink owner;
    private final Link<Frame> link;
    private final LinkContext context;
    private final ClientRegistry registry;
    private final ClientFrame.Hello hello;
    private final String user;
    private long lifetimeMs;
    private Optional<PasswordProof> grant = Optional.empty();
    private Optional<Cancellable> timeout = Optional.empty();

    ClientHandshake(ServerLink owner, LinkContext context, ClientRegistry registry, ClientFrame.Hello hello) {
        this.owner = owner;
        this.link = owner.link();
        this.context = context;
        this.registry = registry;
        this.hello = hello;
        this.user = owner.gateway().map(GatewayClient::user).orElse(hello.user());
    }

    void start() {
        OptionalInt version = ProtocolVersion.choose(hello.minVersion(), hello.maxVersion());
        if (version.isEmpty()) {
            owner.refuseNow(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "the client supports protocol versions " + hello.minVersion() + " to " + hello.maxVersion()
                            + ", this server " + ProtocolVersion.OLDEST + " to " + ProtocolVersion.NEWEST
                            + (hello.maxVersion() < ProtocolVersion.OLDEST
                                    ? ": upgrade the client to 0.8.0 or later"
                                    : ": upgrade the servers before their clients"));
            return;
        }
        if (hello.instance().isInternal() != owner.isInternal()) {
            owner.refuseNow(ErrorCode.NOT_AUTHORIZED, "this client instance ID is reserved for servers");
            return;
        }
        Optional<String> elsewhere = context.elsewhere().get().or(this::fence);
        if (elsewhere.isPresent() && mayInspect()) {
            owner.restrictToInspection();
        } else if (elsewhere.isPresent()) {
            owner.refuseNow(ErrorCode.NOT_LEADER, elsewhere.get());
            return;
        }
        if (owner.gateway().isPresent() && !owner.isTcp() && context.cluster().level() == 0) {
            owner.refuseNow(ErrorCode.NOT_LEADER, AdminEndpoint.NOT_JOINED);
            return;
        }
        authenticate()
                .exceptionally(failure -> {
                    LOG.error("the authenticator failed: peer={}", owner.peer(), failure);
                    return Authentication.REJECTED;
                })
                .thenAccept(result -> owner.onLoop(() -> onAuthenticated(version.getAsInt(), result)));
    }

    private boolean mayInspect() {
        return owner.gateway().isEmpty()
                && Inspection.isMarked(hello.product())
                && context.cluster().isolation().isPresent();
    }

    private Optional<String> fence() {
        return owner.gateway().isEmpty() && hello.product().equals(MirrorRequest.PRODUCT)
                ? Optional.empty()
                : registry.mirrors.flatMap(gateway -> gateway.fence().rejection());
    }

    private CompletionStage<Authentication> authenticate() {
        Optional<CompletionStage<Authentication>> own = link instanceof AuthenticatingLink bridge
                ? bridge.authentication()
                : owner.gateway().map(client -> client.authentication().get());
        if (own.isPresent()) {
            return own.get();
        }
        Authenticator.Login login = new Authenticator.Login(
                user,
                hello.password(),
                owner.peer(),
                link.peerCertificate(),
                Optional.of(new Authenticator.Resumption(hello.instance().toString(), hello.proof()))
                        .filter(given -> !given.proof().isEmpty()));
        if (owner.isTcp() && !hello.password().isEmpty()) {
            // A client without proofs repeats a login after NOT_LEADER, but gives up when its own handshake timeout
            // passes.
            ErrorCode repeat = canResume() ? ErrorCode.LOGIN_PENDING : ErrorCode.NOT_LEADER;
            timeout = Optional.of(link.loop().schedule(PENDING_MS, () -> {
                if (owner.isAdmitting() && context.authenticator().isWaiting(login)) {
                    owner.refuseNow(repeat, "the password waits for its check behind other logins");
                }
            }));
        }
        return context.authenticator().identify(login);
    }

    /** Whether it is Corduroy's own client, and knows proofs. */
    private boolean canResume() {
        return owner.isTcp()
                && owner.gateway().isEmpty()
                && hello.resumable()
                && !hello.product().equals(MirrorRequest.PRODUCT);
    }

    private void onAuthenticated(int version, Authentication result) {
        timeout.ifPresent(Cancellable::cancel);
        if (result.verdict() == Authenticator.Verdict.REJECTED) {
            owner.audit(AuditLog.Outcome.DENIED, AccessTokens.masked(user), "authentication failed");
        }
        if (!owner.isAdmitting()) {
            return; // the link closed meanwhile
        }
        if (result.verdict() == Authenticator.Verdict.BUSY) {
            owner.refuseNow(
                    ErrorCode.RESOURCE_EXHAUSTED,
                    result.reasonOr(
                            "too many pending authentication requests, or the user directory is unavailable; try again later"));
            return;
        }
        if (!result.isAccepted()) {
            owner.refuseNow(
                    ErrorCode.AUTHENTICATION_FAILED,
                    result.reasonOr(
                            user.isEmpty() && link.peerCertificate().isEmpty()
                                    ? "the client gave no user name and no client certificate, and anonymous access is disabled"
                                    : "wrong user name or password, or anonymous access is disabled"));
            return;
        }

        lifetimeMs = result.lifetimeMs();
        grant = result.grant();
        Identity identity = result.identity();
        ClientLogin client = new ClientLogin(
                hello.instance(),
                hello.clientId(),
                identity.isAnonymous() ? user : identity.user(),
                identity.user(),
                identity.isAnonymous() ? context.authenticator().verifiesUsers() : context.userIdRequired(),
                hello.resumable(),
                hello.product(),
                owner.peer(),
                version,
                identity.groups());
        enter(client);
    }

    private void enter(ClientLogin client) {
        if (!owner.isAdmitting()) {
            return;
        }
        switch (owner.register(client)) {
            case ENTERED -> admit(client);
            case CLIENT_ID_TAKEN ->
                owner.refuseNow(
                        ErrorCode.CLIENT_ID_IN_USE,
                        "client identifier \"" + client.clientId() + "\" is in use by another connection");
            case FOREIGN_INSTANCE ->
                owner.refuseNow(ErrorCode.NOT_AUTHORIZED, "this connection belongs to another user");
            // The client noticed first that its old link is dead; that link must detach from every partition.
            case OLD_LINK_PRESENT ->
                registry.linkOf(client.instance())
                        .ifPresentOrElse(
                                old -> old.closeForReconnect(() -> owner.onLoop(() -> enter(client))),
                                () -> enter(client));
        }
    }

    private void admit(ClientLogin client) {
        Optional<String> ended = owner.standing().begin(client, grant);
        if (ended.isPresent()) {
            owner.refuseNow(ErrorCode.AUTHENTICATION_FAILED, ended.get());
            return;
        }
        Optional<UserQuota> granted = registry.access.connect(client.identity());
        if (granted.isEmpty()) {
            owner.audit(AuditLog.Outcome.DENIED, client.verifiedUser(), "connection limit reached");
            owner.refuseNow(
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "this user has reached the connection limit; see \"corduroy acl list\"");
            return;
        }
        if (!client.verifiedUser().isEmpty()) {
            owner.audit(
                    AuditLog.Outcome.ALLOWED,
                    client.verifiedUser(),
                    client.instance().toString());
        }
        owner.lease().start(lifetimeMs);
        owner.open(client, granted.get(), welcome(client, granted.get()));
        if (canResume()
                && !owner.isInspecting() // a proof would outlast a password that was changed meanwhile
                && FrameCheck.problemOf(hello.withProof(""), FrameCheck.MAX_HELLO_BYTES - PROOF_BYTES)
                        .isEmpty()) {
            owner.standing().issueProofs();
        }
    }

    private ServerFrame.Welcome welcome(ClientLogin client, UserQuota quota) {
        int version = client.protocolVersion();

        return new ServerFrame.Welcome(
                version,
                context.node(),
                owner.addressed(context.image().get()),
                context.codec().maxFrameBytes(),
                context.maxMessageBytes(),
                context.wholeBytes(),
                context.chunkBytes(),
                context.heartbeatMs(),
                client.verifiedUser(),
                client.userIdRequired(),
                owner.timeForClient(),
                quota.limitWindow(ProducerSequences.MAX_UNCONFIRMED),
                context.inMemory() && WireFeature.IN_MEMORY_FLAG.isIn(version));
    }
}
