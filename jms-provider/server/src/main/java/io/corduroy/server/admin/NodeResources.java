package io.corduroy.server.admin;

import io.corduroy.server.heap.Heap;
import io.corduroy.server.link.QueryHandlers;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Responds to the query for a node's disk and memory with one row.
 *
 * @param directory the data directory; without one the row has no disk columns
 * @param disk runs the calls to the file system, which may block
 */
public record NodeResources(int node, Optional<Path> directory, Executor disk) implements QueryHandlers.Handler {
    /** The name of the query. */
    public static final String QUERY = "query.resources";

    @Override
    public CompletionStage<List<Map<String, String>>> response(Map<String, String> arguments) {
        return CompletableFuture.supplyAsync(() -> List.of(measure()), disk);
    }

    private Map<String, String> measure() {
        Runtime runtime = Runtime.getRuntime();
        Map<String, String> row = new LinkedHashMap<>();
        row.put("node", String.valueOf(node));
        directory.map(Path::toFile).ifPresent(data -> {
            row.put("disk-free-bytes", String.valueOf(data.getUsableSpace()));
            row.put("disk-total-bytes", String.valueOf(data.getTotalSpace()));
        });
        row.put("heap-used-bytes", String.valueOf(runtime.totalMemory() - runtime.freeMemory()));
        row.put("heap-max-bytes", String.valueOf(Heap.ofProcess().bytes()));
        ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .forEach(pool -> row.put("direct-bytes", String.valueOf(pool.getMemoryUsed())));
        return row;
    }
}
