package io.corduroy.simulation.script;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.operation.AdminOperation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Creates the destinations of a workload. */
public final class Destinations {
    private Destinations() {}

    /** Creates them in turn, each until it exists. They retain nothing and have no dead letters. */
    public static void create(ScriptedConnection connection, List<DestinationName> names, Runnable next) {
        create(connection, names, Map.of(), next);
    }

    /** The same with further settings. */
    public static void create(
            ScriptedConnection connection, List<DestinationName> names, Map<String, String> settings, Runnable next) {
        if (names.isEmpty()) {
            next.run();
            return;
        }
        DestinationName name = names.get(0);
        Map<String, String> arguments = new TreeMap<>(Map.of(
                "name", name.name(),
                "retention-time", "none",
                "retention-size", "none",
                "max-deliveries", "unlimited",
                "redelivery-delay", "0"));
        arguments.putAll(settings);
        Runnable rest = () -> create(connection, names.subList(1, names.size()), settings, next);
        new AdminOperation(connection.engine, connection.then(rows -> rest.run(), failure -> {
                    if (failure.code() == ErrorCode.DESTINATION_CONFLICT) {
                        rest.run();
                    } else {
                        create(connection, names, settings, next);
                    }
                }))
                .execute(new AdminRequest(
                        name.kind().isQueue() ? AdminVerb.QUEUE_CREATE : AdminVerb.TOPIC_CREATE, arguments));
    }
}
