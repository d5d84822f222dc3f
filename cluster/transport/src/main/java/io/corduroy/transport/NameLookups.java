package io.corduroy.transport;

import io.corduroy.transport.loop.Log;
import io.corduroy.transport.loop.SharedThread;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Resolves host names without blocking the caller. A lookup takes many seconds if a name server is down, so each name has its
 * own thread meanwhile, and callers that ask for the same name share it. Only the JVM caches results. Any thread.
 */
public final class NameLookups {
    /** Asks the JVM's resolver. */
    public static final NameLookups SYSTEM = new NameLookups(NameLookups::askTheSystem);

    private static final Log LOG = Log.of(NameLookups.class);

    private final Function<String, List<InetAddress>> resolver;
    private final Map<String, CompletableFuture<List<InetAddress>>> running = new ConcurrentHashMap<>();
    private final Executor threads = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            1,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            task -> SharedThread.of(task, "corduroy-name-lookup"));

    /** @param resolver may block; returns no address for an unknown name */
    public NameLookups(Function<String, List<InetAddress>> resolver) {
        this.resolver = resolver;
    }

    /** The addresses of a name or a literal address; none if the lookup fails. It completes on any thread. */
    public CompletableFuture<List<InetAddress>> addressesOf(String host) {
        CompletableFuture<List<InetAddress>> result = new CompletableFuture<>();
        CompletableFuture<List<InetAddress>> earlier = running.putIfAbsent(host, result);
        if (earlier != null) {
            return earlier;
        }
        try {
            threads.execute(() -> lookUp(host, result));
        } catch (OutOfMemoryError e) { // no thread can be started
            finish(host, result, List.of());
            throw e;
        }
        return result;
    }

    private void lookUp(String host, CompletableFuture<List<InetAddress>> result) {
        List<InetAddress> found = List.of();
        try {
            found = resolver.apply(host);
        } finally {
            finish(host, result, found);
        }
    }

    private void finish(String host, CompletableFuture<List<InetAddress>> result, List<InetAddress> found) {
        running.remove(host);
        result.complete(found);
    }

    private static List<InetAddress> askTheSystem(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            LOG.debug("a name does not resolve: {}", e.getMessage());
            return List.of();
        }
    }
}
