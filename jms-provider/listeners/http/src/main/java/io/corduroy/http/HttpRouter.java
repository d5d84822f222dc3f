package io.corduroy.http;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The paths that the HTTP port serves. */
public final class HttpRouter {
    static final String LIVE = "/health/live";
    static final String READY = "/health/ready";
    static final String TRAFFIC = "/health/traffic";
    static final String METRICS = "/metrics";
    static final String QUEUE_METRICS = "/metrics/queues";
    static final String QUEUE_DEPTH = Router.API + "queue/depth";
    static final String OPEN_API = Router.API + "openapi.json";

    private HttpRouter() {}

    /** All paths; {@code /} stands for the console's files. */
    public static Set<String> all() {
        Set<String> paths = new LinkedHashSet<>(List.of("/", LIVE, READY, TRAFFIC, METRICS, QUEUE_METRICS, OPEN_API));
        paths.addAll(JolokiaReads.PATHS);
        if (OpenApi.describe().get("paths") instanceof Map<?, ?> described) {
            described.keySet().forEach(path -> paths.add(path.toString()));
        }
        return paths;
    }
}
