package io.corduroy.http;

import io.corduroy.http.RequestFields.Field;
import io.corduroy.http.transport.Response;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.admin.AdminAuthorizer.Caller;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Serves the present depth of queues in the whole cluster, for autoscalers. What cannot be read is an error and never 0, or
 * the scaler would remove every consumer.
 */
record QueueDepths(VerbExecutor commands, long maxBytes) {
    static final List<Field> OF_ONE = List.of(new Field("name", "string", "Name of the queue."));

    private static final List<Field> OF_MANY =
            List.of(new Field("pattern", "string", "Only names that match, where * matches any characters."));

    private record Gauge(String name, String column, String help) {}

    private static final List<Gauge> GAUGES = List.of(
            new Gauge("messages", "messages", "Unacknowledged messages, including in-flight and delayed ones."),
            new Gauge("in_flight_messages", "in-flight", "Messages that consumers hold."),
            new Gauge("delayed_messages", "delayed", "Messages waiting for a delivery or redelivery delay."),
            new Gauge("consumers", "consumers", "Open consumers."));

    /** A leader of an older release leaves out newer columns. */
    static long number(Map<String, String> row, String column) {
        String text = row.getOrDefault(column, "");
        if (text.isEmpty()) {
            throw new ApiException(
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "\"" + column + "\" is not known for all queues until every node is upgraded; name one queue");
        }
        return Long.parseLong(text);
    }

    Response one(Caller caller, Map<String, String> query) {
        Map<String, String> row =
                stat(caller, new RequestFields(query, OF_ONE).destination().name());
        return Json.response(
                200,
                Json.object(
                        "messages", number(row, "messages"),
                        "due", number(row, "messages") - number(row, "delayed"),
                        "in-flight", number(row, "in-flight"),
                        "delayed", number(row, "delayed"),
                        "consumers", number(row, "consumers")));
    }

    /** Needs only the log partitions of this queue. */
    Map<String, String> stat(Caller caller, String name) {
        return commands.rows(caller, AdminVerb.QUEUE_STAT, Map.of("name", name)).get(0);
    }

    /** The matching queues that the caller may see, without temporary and internal ones. */
    List<Map<String, String>> list(Caller caller, String pattern) {
        return commands.rows(caller, AdminVerb.QUEUE_LIST, Map.of("pattern", pattern)).stream()
                .filter(row ->
                        "queue".equals(row.get("kind")) && !VerbExecutor.isInternal(row.getOrDefault("name", "")))
                .toList();
    }

    Response prometheus(Caller caller, Map<String, String> query) {
        String pattern = new RequestFields(query, OF_MANY).text("pattern").orElse("*");
        List<Map<String, String>> rows = pattern.contains("*") ? list(caller, pattern) : List.of(stat(caller, pattern));
        BodyParts body = new BodyParts();
        long bytes = 0;
        for (Gauge gauge : GAUGES) {
            String metric = "corduroy_queue_" + gauge.name();
            bytes += write(body, "# HELP " + metric + " " + gauge.help() + "\n# TYPE " + metric + " gauge\n");
            for (Map<String, String> row : rows) {
                String label = row.getOrDefault("name", "")
                        .replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n");
                bytes += write(body, metric + "{name=\"" + label + "\"} " + number(row, gauge.column()) + "\n");
                if (bytes > maxBytes) {
                    throw new ApiException(
                            ErrorCode.MESSAGE_TOO_LARGE,
                            "this heap allows a response of " + maxBytes + " bytes; narrow \"pattern\"");
                }
            }
        }
        return Response.of(200, "text/plain; version=0.0.4", body.toList());
    }

    private static int write(BodyParts body, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        body.write(bytes, 0, bytes.length);
        return bytes.length;
    }
}
