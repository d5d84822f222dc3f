package io.corduroy.http;

import io.corduroy.http.transport.HttpRefusals;
import io.corduroy.http.transport.Request;
import io.corduroy.http.transport.Response;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.HttpService;
import io.corduroy.server.admin.AdminAuthorizer;
import io.corduroy.server.admin.AdminAuthorizer.Caller;
import io.corduroy.server.config.HttpSettings;
import io.corduroy.server.config.Settings;
import io.corduroy.server.health.IsolationNotice;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Dispatches requests. Health checks and metrics never wait behind API calls, and pending logins occupy no worker. */
final class Router implements AutoCloseable {
    static final String API = "/api/v1/";
    private static final int API_THREADS = 16;
    private static final int MAX_QUEUED = 64;
    private static final int SMALL_BODY_BYTES = 16 << 10;
    private static final String CONTENT_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";

    private final HttpService.Context context;
    private final RequestAuthenticator logins;
    private final HttpRefusals refusals;
    private final ClusterSessions sessions;
    private final RequestGuard guard;
    private final MessageBrowsing browsing;
    private final Map<String, Operation> operations = new HashMap<>();
    private final ThreadPoolExecutor apiThreads = pool("corduroy-http-api", API_THREADS);

    /** Scalers keep polling while a partition has no leader, and must not take the threads of the operator. */
    private final ThreadPoolExecutor depthThreads = pool("corduroy-http-depth", API_THREADS);

    private final ScheduledExecutorService sampler =
            Executors.newSingleThreadScheduledExecutor(daemons("corduroy-http-history"));
    private final QueueDepths depths;
    private final TrafficHistory history;
    private final HttpLimits limits;
    private final ThreadPoolExecutor listThreads;
    private final ThreadPoolExecutor browseThreads;
    private final ThreadPoolExecutor downloadThreads;
    private final ThreadPoolExecutor largeSendThreads;
    private final ThreadPoolExecutor publicThread = pool("corduroy-http-public", 1);

    /** A large body grows several times over when it is parsed, and many busy threads would starve the event loops. */
    private final Semaphore largeParses;

    private interface Operation {
        Object run(Caller caller, Map<String, ?> body, Map<String, String> query);
    }

    Router(HttpService.Context context, RequestAuthenticator logins, HttpRefusals refusals) {
        this.context = context;
        this.refusals = refusals;
        this.logins = logins;
        limits = HttpLimits.of(context.config());
        listThreads = pool("corduroy-http-list", limits.threads());
        browseThreads = pool("corduroy-http-browse", limits.threads());
        downloadThreads = pool("corduroy-http-download", limits.threads());
        largeSendThreads = pool("corduroy-http-send", limits.threads());
        largeParses = new Semaphore(limits.threads());
        sessions = new ClusterSessions(logins, context.node().administration().nodeQueries());
        guard = new RequestGuard(context.config());
        browsing = new MessageBrowsing(context, limits.cursorBytes());
        VerbExecutor commands = new VerbExecutor(context.node().administration());
        for (AdminVerb verb : AdminVerb.values()) {
            operations.put(path(verb), (caller, body, query) -> commands.run(caller, verb, body, query));
        }
        depths = new QueueDepths(commands, limits.bufferBytes());
        NodeListings nodes = new NodeListings(context, commands);
        operations.put(
                API + "node/resources", (caller, body, query) -> nodes.resources(caller, withoutQuery(body, query)));

        MessageSending sending = new MessageSending(context);
        operations.put(API + "message/send", (caller, body, query) -> sending.send(caller, withoutQuery(body, query)));
        operations.put(
                API + "message/browse", (caller, body, query) -> browsing.page(caller, withoutQuery(body, query)));
        MessageDownloads downloads = new MessageDownloads(context, downloadThreads, limits.threads());
        operations.put(
                API + "message/download", (caller, body, query) -> downloads.start(caller, withoutQuery(body, query)));
        history = new TrafficHistory(commands, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        operations.put(API + "node/history", (caller, body, query) -> history.read(caller, withoutQuery(body, query)));
        RightsCheck rights = new RightsCheck(commands);
        operations.put(API + "session/check", (caller, body, query) -> rights.run(caller, withoutQuery(body, query)));
        assert HttpRouter.all().containsAll(operations.keySet())
                : "an operation is missing from the OpenAPI description";
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a sample handles its own failures
    void startSampling() {
        sampler.scheduleWithFixedDelay(
                history::sample, TrafficHistory.INTERVAL_MS, TrafficHistory.INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    static String path(AdminVerb verb) {
        return API + verb.key().replace('.', '/');
    }

    CompletableFuture<Response> handle(Request request) {
        return CompletableFuture.completedFuture(request)
                .thenCompose(this::route)
                .exceptionallyCompose(
                        failure -> onFailure(request, Objects.requireNonNullElse(failure.getCause(), failure)))
                .thenApply(response -> response.with("Content-Security-Policy", CONTENT_POLICY)
                        .with("X-Content-Type-Options", "nosniff")
                        .with("Cross-Origin-Resource-Policy", "same-origin")
                        .with("Cache-Control", "no-store"));
    }

    private CompletableFuture<Response> route(Request request) {
        String path = request.path();
        if (path.equals(HttpRouter.LIVE) || path.equals(HttpRouter.READY) || path.equals(HttpRouter.TRAFFIC)) {
            requireRead(request);
            Optional<String> problem = path.equals(HttpRouter.LIVE)
                    ? context.node().stall()
                    : context.notReady().get();
            if (path.equals(HttpRouter.TRAFFIC) && context.node().topology().isDrained()) {
                problem = Optional.of("this node is drained");
            }
            return CompletableFuture.completedFuture(
                    problem.map(why -> Json.response(503, Json.object("status", "DOWN", "reason", why)))
                            .orElseGet(() -> Json.response(200, Json.object("status", "UP"))));
        }
        guard.checkHost(request);
        if (path.equals(HttpRouter.METRICS)) {
            return checkMetricsAccess(request).thenApplyAsync(allowed -> read(request), publicThread);
        }
        if (path.equals(HttpRouter.QUEUE_DEPTH) || path.equals(HttpRouter.QUEUE_METRICS)) {
            requireRead(request);
            return path.equals(HttpRouter.QUEUE_DEPTH)
                    ? asCaller(request, depthThreads, caller -> depths.one(caller, request.query()))
                    : asCaller(request, listThreads, caller -> depths.prometheus(caller, request.query()));
        }
        Optional<String> ofJolokia = JolokiaReads.restOf(path);
        if (ofJolokia.isPresent()) {
            return jolokia(request, ofJolokia.get());
        }
        if (!isCall(path)) {
            return CompletableFuture.supplyAsync(() -> read(request), publicThread);
        }
        if (!request.method().equals("POST")) {
            throw new ApiException(405, "METHOD_NOT_ALLOWED", "use POST with a JSON object as the body");
        }
        RequestGuard.checkSameOrigin(request);
        return call(request)
                .thenApply(result -> result instanceof Response raw
                        ? raw
                        : Json.response(200, withAge(result), limits.bufferBytes()));
    }

    /** Fails with an {@link ApiException} if the request may not read the metrics. */
    private CompletableFuture<?> checkMetricsAccess(Request request) {
        if (!context.authenticator().verifiesUsers()) {
            logins.requireCertificate(request);
            return CompletableFuture.completedFuture(true);
        }
        return sessions.authenticate(request).thenAccept(identity -> {
            if (identity.isAnonymous()) {
                throw new ApiException(ErrorCode.AUTHENTICATION_FAILED, "authentication is required");
            }
            context.metricsReaders().denial(identity).ifPresent(why -> {
                throw new ApiException(ErrorCode.NOT_AUTHORIZED, why);
            });
        });
    }

    /** A node that is cut off says in each result how old its knowledge is. */
    private Object withAge(Object result) {
        Optional<IsolationNotice> isolation = context.node().administration().isolation();
        if (isolation.isEmpty() || !(result instanceof Map<?, ?> members)) {
            return result;
        }
        Map<Object, Object> marked = new LinkedHashMap<>(members);
        marked.put(
                "stale",
                Json.object(
                        "age-ms",
                        isolation.get().ageMs(),
                        "message",
                        isolation.get().detail()));
        return marked;
    }

    private <T> CompletableFuture<T> asCaller(Request request, Executor threads, Function<Caller, T> work) {
        return sessions.authenticate(request)
                .thenApplyAsync(
                        identity -> work.apply(new Caller(AdminAuthorizer.Source.HTTP, identity, request.peer())),
                        threads);
    }

    /** Scripts send any origin and content type. That is harmless: nothing changes, and no other site can read the response. */
    private CompletableFuture<Response> jolokia(Request request, String rest) {
        if (!context.config().get(HttpSettings.JOLOKIA)) {
            throw new ApiException(404, "NOT_FOUND", "Jolokia reads are off; set http.jolokia=true");
        }
        boolean posted = request.method().equals("POST");
        if (!posted) {
            requireRead(request);
        }
        return asCaller(
                request,
                posted || rest.contains("*") || rest.toLowerCase(Locale.ROOT).startsWith("/search/")
                        ? listThreads
                        : depthThreads,
                caller -> new JolokiaReads(depths, context.notReady(), caller)
                        .respond(request, posted ? parse(request, Json::parseValue) : JolokiaRequest.ofPath(rest)));
    }

    private boolean isCall(String path) {
        return operations.containsKey(path) || path.equals(API + "session/open") || path.equals(API + "session/close");
    }

    private CompletableFuture<?> call(Request request) {
        Operation operation = operations.get(request.path());
        if (operation != null) {
            return asCaller(
                    request,
                    threadsFor(request),
                    caller -> operation.run(caller, parse(request, Json::parse), request.query()));
        }
        if (request.path().endsWith("close")) {
            return sessions.close(request).thenApply(closed -> Map.of());
        }
        return sessions.authenticate(request)
                .thenApply(identity -> Json.object(
                        "token",
                        logins.open(request, identity),
                        "user",
                        identity.user(),
                        "node",
                        context.config().get(Settings.NODE_ID),
                        "authentication",
                        context.authenticator().verifiesUsers(),
                        "clustered",
                        context.node().clusterHealth().isPresent()));
    }

    private <T> T parse(Request request, Function<ByteBuffer, T> parser) {
        int permits = isLarge(request) ? 1 : 0;
        largeParses.acquireUninterruptibly(permits);
        try {
            return parser.apply(request.body());
        } finally {
            largeParses.release(permits);
        }
    }

    private static boolean isLarge(Request request) {
        return request.body().remaining() > SMALL_BODY_BYTES;
    }

    /** Operations with large messages or results have few threads, which bounds their memory. */
    private ThreadPoolExecutor threadsFor(Request request) {
        String path = request.path();
        if (path.equals(API + "message/send") && isLarge(request)) {
            return largeSendThreads;
        }
        if (path.equals(API + "message/browse")) {
            return browseThreads;
        }
        return path.endsWith("/list")
                        || path.equals(path(AdminVerb.CONNECTION_RATES))
                        || path.equals(path(AdminVerb.STREAM_LAG))
                        || path.equals(path(AdminVerb.TOPIC_LAYOUT))
                ? listThreads
                : apiThreads;
    }

    private Response read(Request request) {
        Response response = switch (request.path()) {
            case HttpRouter.METRICS -> metrics();
            case HttpRouter.OPEN_API -> Json.response(200, OpenApi.describe());
            default ->
                ConsoleAssets.find(request.path())
                        .orElseThrow(
                                () -> new ApiException(404, "NOT_FOUND", "no such path; see " + API + "openapi.json"));
        };
        requireRead(request);
        return response;
    }

    private Response metrics() {
        BodyParts body = new BodyParts();
        context.node().metrics().forEachLine(line -> {
            byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
            body.write(bytes, 0, bytes.length);
        });
        return Response.of(200, "text/plain; version=0.0.4", body.toList());
    }

    private CompletableFuture<Response> onFailure(Request request, Throwable failure) {
        if (failure instanceof RejectedExecutionException) {
            return onFailure(
                    request,
                    new ApiException(ErrorCode.RESOURCE_EXHAUSTED, "too many pending requests; try again later"));
        }
        if (!(failure instanceof ApiException rejected)) {
            return CompletableFuture.failedFuture(failure);
        }
        rejected.refusal()
                .filter(cause -> rejected.status() != 401 || hasCredentials(request))
                .ifPresent(cause -> refusals.report(request.peer(), cause, String.valueOf(rejected.getMessage())));
        Response response = rejected.response();
        return CompletableFuture.completedFuture(
                switch (response.status()) {
                    case 401 -> response.with("WWW-Authenticate", challenge(request));
                    case 405 -> response.with("Allow", isCall(request.path()) ? "POST" : "GET, HEAD");
                    default -> response;
                });
    }

    private String challenge(Request request) {
        if (context.authenticator().acceptsTokens()
                && !RequestAuthenticator.token(request).isEmpty()) {
            return "Bearer realm=\"Corduroy\", error=\"invalid_token\""; // RFC 6750, 3.1
        }
        // A Basic challenge would open the browser's password prompt over the console's form.
        String scheme = request.header("x-requested-with").isEmpty() ? "Basic" : "Bearer";
        return scheme + " realm=\"Corduroy\", charset=\"UTF-8\"";
    }

    /** Browsers and many libraries send credentials only after a first request without them was rejected. */
    private static boolean hasCredentials(Request request) {
        return !request.header("authorization").isEmpty()
                || request.certificate().isPresent();
    }

    private static void requireRead(Request request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            throw new ApiException(405, "METHOD_NOT_ALLOWED", "use GET");
        }
    }

    private static Map<String, ?> withoutQuery(Map<String, ?> body, Map<String, String> query) {
        if (!query.isEmpty()) {
            throw ApiException.invalid("this operation takes no query parameters; put arguments in the JSON body");
        }
        return body;
    }

    private static ThreadFactory daemons(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    private static ThreadPoolExecutor pool(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(MAX_QUEUED), daemons(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public void close() {
        sampler.shutdownNow();
        apiThreads.shutdownNow();
        depthThreads.shutdownNow();
        listThreads.shutdownNow();
        browseThreads.shutdownNow();
        downloadThreads.shutdownNow();
        largeSendThreads.shutdownNow();
        publicThread.shutdownNow();
        browsing.close();
    }
}
