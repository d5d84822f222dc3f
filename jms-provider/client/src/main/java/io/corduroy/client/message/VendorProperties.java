package io.corduroy.client.message;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once per name about properties that control ActiveMQ Classic or Artemis and are plain properties here. */
final class VendorProperties {
    private static final Logger LOG = LoggerFactory.getLogger(VendorProperties.class);

    static final VendorProperties PROCESS = new VendorProperties(name -> LOG.warn(
            "property {} has no effect in Corduroy and is sent as a plain property; see docs/migration.md",
            name.replaceAll("\\p{Cc}", "?")));

    /** Bounds the memory and the log if an application generates names. */
    static final int MAX_WARNINGS = 100;

    private static final List<String> PREFIXES =
            List.of("_AMQ_", "AMQ_", "JMS_AMQ_", "JMS_ACTIVEMQ", "_HQ_", "JMS_HQ_");

    /** The send either honors or rejects these. */
    private static final Set<String> HANDLED = Set.of(
            "_AMQ_DUPL_ID",
            "_AMQ_SCHED_DELIVERY",
            "AMQ_SCHEDULED_DELAY",
            "AMQ_SCHEDULED_CRON",
            "AMQ_SCHEDULED_REPEAT",
            "AMQ_SCHEDULED_PERIOD");

    private final Set<String> reported = ConcurrentHashMap.newKeySet();
    private final Consumer<String> warning;

    VendorProperties(Consumer<String> warning) {
        this.warning = warning;
    }

    void onSet(String name) {
        for (String prefix : PREFIXES) {
            if (name.startsWith(prefix)
                    && !HANDLED.contains(name)
                    && reported.size() < MAX_WARNINGS
                    && reported.add(name)) {
                warning.accept(name);
            }
        }
    }
}
