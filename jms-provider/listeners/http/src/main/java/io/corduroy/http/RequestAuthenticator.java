package io.corduroy.http;

import io.corduroy.http.transport.Request;
import io.corduroy.protocol.value.AccessTokens;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.BasicCredentials;
import io.corduroy.server.login.Identity;
import io.corduroy.transport.tls.TlsOptions;
import java.util.Comparator;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Authenticates requests by password, client certificate, access token or session token. A session keeps its credentials in memory and checks
 * them again periodically, so it ends when the user is removed or the password changes. A token starts with the ID of
 * the node that keeps its session. Never blocks.
 */
final class RequestAuthenticator {
    static final String DISABLED =
            "the HTTP API and the console are disabled: http.address is not a loopback address and authentication is off; set login.users";
    private static final long RECHECK_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long IDLE_NS = TimeUnit.MINUTES.toNanos(30);
    private static final int MAX_SESSIONS = 1_000;
    private static final Pattern TOKEN = Pattern.compile("(\\d{1,9})\\.[0-9a-f-]{36}");

    private final int node;
    private final Authenticator authenticator;
    private final boolean loopback;
    private final boolean needsCertificate;
    private final LongSupplier clockNs;
    private final Map<String, Session> sessions = new ConcurrentHashMap<>();

    private record Session(Authenticator.Login login, Identity identity, long checkedNs) {}

    RequestAuthenticator(NodeConfig config, Authenticator authenticator, boolean loopback, LongSupplier clockNs) {
        this.node = config.get(Settings.NODE_ID);
        this.authenticator = authenticator;
        this.loopback = loopback;
        this.needsCertificate = config.get(Settings.TLS_CLIENT_AUTH) == TlsOptions.ClientAuth.NEED;
        this.clockNs = clockNs;
    }

    CompletableFuture<Identity> authenticate(Request request) {
        requireEnabled(request);
        String bearer = token(request);
        if (bearer.isEmpty()) {
            return identify(login(request));
        }
        return authenticator.acceptsTokens() && !TOKEN.matcher(bearer).matches()
                ? identify(new Authenticator.Login("", bearer, request.peer()))
                : resume(bearer);
    }

    /** Throws if this listener serves no caller with such a connection, whatever the credentials. */
    void requireEnabled(Request request) {
        if (!loopback && !authenticator.verifiesUsers()) {
            throw ApiException.forbidden(ErrorCode.NOT_AUTHORIZED.name(), DISABLED);
        }
        requireCertificate(request);
    }

    /** Throws if the request lacks a client certificate that every caller needs. */
    void requireCertificate(Request request) {
        if (needsCertificate && request.certificate().isEmpty()) {
            throw ApiException.forbidden(
                    ErrorCode.NOT_AUTHORIZED.name(),
                    "tls.client-auth is need: use HTTPS and present a client certificate");
        }
    }

    /** The node that keeps the request's session, if it is not this one. */
    OptionalInt remoteOwner(Request request) {
        Matcher token = TOKEN.matcher(token(request));
        int owner = token.matches() ? Integer.parseInt(token.group(1)) : node;
        return owner == node ? OptionalInt.empty() : OptionalInt.of(owner);
    }

    /** The user of a session that this node keeps. */
    CompletableFuture<Identity> resume(String token) {
        long nowNs = clockNs.getAsLong();
        Session session = sessions.get(token);
        if (session == null || nowNs - session.checkedNs() > IDLE_NS) {
            sessions.remove(token);
            throw ended();
        }
        if (nowNs - session.checkedNs() < RECHECK_NS) {
            return CompletableFuture.completedFuture(session.identity());
        }
        return identify(session.login()).thenApply(identity -> {
            sessions.replace(token, new Session(session.login(), identity, nowNs));
            return identity;
        });
    }

    /** The token for an authenticated request; empty if it needed no password. */
    synchronized String open(Request request, Identity identity) {
        if (credentials(request, "Basic ").isEmpty()) {
            return token(request);
        }
        String password = login(request).password();
        if (authenticator.acceptsTokens() && AccessTokens.isJwt(password.strip())) {
            return password.strip(); // it is valid on every node, and a session could outlive it
        }
        long nowNs = clockNs.getAsLong();
        sessions.values().removeIf(each -> nowNs - each.checkedNs() > IDLE_NS);
        if (sessions.size() >= MAX_SESSIONS) { // the user's own oldest session goes first
            sessions.entrySet().stream()
                    .min(Map.Entry.comparingByValue(Comparator.comparing(
                                    (Session each) -> !each.identity().equals(identity))
                            .thenComparingLong(Session::checkedNs)))
                    .ifPresent(oldest -> sessions.remove(oldest.getKey()));
        }
        String token = node + "." + UUID.randomUUID();
        sessions.put(token, new Session(login(request), identity, nowNs));
        return token;
    }

    void close(Request request) {
        end(token(request));
    }

    void end(String token) {
        sessions.remove(token);
    }

    static String token(Request request) {
        return credentials(request, "Bearer ");
    }

    static ApiException ended() {
        return new ApiException(ErrorCode.AUTHENTICATION_FAILED, "the session has ended; sign in again");
    }

    private CompletableFuture<Identity> identify(Authenticator.Login login) {
        return authenticator.identify(login).toCompletableFuture().thenApply(result -> {
            if (result.verdict() == Authenticator.Verdict.BUSY) {
                throw new ApiException(
                        ErrorCode.RESOURCE_EXHAUSTED,
                        result.reasonOr("credentials cannot be checked now; try again later"));
            }
            if (!result.isAccepted() || (!loopback && result.identity().isAnonymous())) {
                throw new ApiException(
                        ErrorCode.AUTHENTICATION_FAILED,
                        result.reasonOr(
                                login.user().isEmpty() ? "authentication is required" : "wrong user name or password"));
            }
            return result.identity();
        });
    }

    private static Authenticator.Login login(Request request) {
        BasicCredentials given = BasicCredentials.parse(request.header("authorization"))
                .orElseThrow(() -> new ApiException(
                        ErrorCode.AUTHENTICATION_FAILED, "malformed Authorization header; use Basic or Bearer"));
        return new Authenticator.Login(given.user(), given.password(), request.peer(), request.certificate());
    }

    private static String credentials(Request request, String scheme) {
        String header = request.header("authorization");
        return header.regionMatches(true, 0, scheme, 0, scheme.length())
                ? header.substring(scheme.length()).strip()
                : "";
    }
}
