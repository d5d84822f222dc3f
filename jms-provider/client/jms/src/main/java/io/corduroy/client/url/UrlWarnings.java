package io.corduroy.client.url;

import io.corduroy.transport.loop.Log;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Warnings about foreign URLs. Each is logged once per process, because a pool parses its URL for every connection. */
final class UrlWarnings {
    private static final Log LOG = Log.of(UrlWarnings.class);
    private static final int MAX_LOGGED = 200;
    private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

    private UrlWarnings() {}

    static void once(String text) {
        if (LOGGED.size() < MAX_LOGGED && LOGGED.add(text)) {
            LOG.warn("{}; see docs/migration.md", text);
        }
    }
}
