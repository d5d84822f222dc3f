package io.corduroy.http;

import io.corduroy.http.RequestFields.Field;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.destination.DestinationSetting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Generates the OpenAPI description from the tables that also validate requests. */
final class OpenApi {
    private static final Map<String, Object> STRING = Map.of("type", "string");

    private static final Map<String, Object> BINARY = Json.object("type", "string", "format", "binary");

    private OpenApi() {}

    static Map<String, Object> describe() {
        Map<String, Object> paths = new LinkedHashMap<>();
        for (AdminVerb verb : AdminVerb.values()) {
            add(paths, verb.key(), verb.description(), arguments(verb), VerbExecutor.queryFields(verb), rows(verb));
        }
        add(
                paths,
                "message.send",
                "Send a message to an existing queue or topic.",
                schema(MessageSending.FIELDS, List.of("name")),
                List.of(),
                objectOf("id", STRING));
        add(
                paths,
                "message.browse",
                "Read a page of messages without consuming them.",
                schema(MessageBrowsing.FIELDS, List.of("name")),
                List.of(),
                objectOf("rows", arrayOf(schema(MessageView.FIELDS, List.of("id"))), "cursor", STRING));
        add(
                paths,
                "message.download",
                "Read the whole body of a text, bytes or object message without consuming it.",
                schema(MessageDownloads.FIELDS, List.of("name", "id", "address")),
                List.of(),
                BINARY);
        add(
                paths,
                "node.resources",
                "Show the disk and memory of each node.",
                objectOf(),
                List.of(),
                rows(NodeListings.RESOURCE_COLUMNS));
        add(
                paths,
                "node.history",
                "Show this node's samples of the last six hours, oldest first.",
                schema(TrafficHistory.FIELDS, List.of()),
                List.of(),
                rows(SampleRing.COLUMNS));

        add(
                paths,
                "session.open",
                "Exchange Basic credentials for a bearer token that is valid on every node.",
                objectOf(),
                List.of(),
                objectOf(
                        "token",
                        STRING,
                        "user",
                        STRING,
                        "node",
                        Map.of("type", "integer"),
                        "authentication",
                        Map.of("type", "boolean"),
                        "clustered",
                        Map.of("type", "boolean")));
        add(
                paths,
                "session.check",
                "For each of up to 100 operations, tell why the caller may not run it. The reason is empty if some arguments may be permitted.",
                objectOf(RightsCheck.CHECKS, arrayOf(schema(RightsCheck.FIELDS, List.of("operation")))),
                List.of(),
                objectOf(RightsCheck.DENIALS, arrayOf(STRING)));
        add(paths, "session.close", "Invalidate the bearer token.", objectOf(), List.of(), objectOf());
        Map<String, Object> count = Map.of("type", "integer");
        paths.put(
                HttpRouter.QUEUE_DEPTH,
                Map.of(
                        "get",
                        operation(
                                "queue.depth",
                                "Read the depth of a queue, for an autoscaler.",
                                QueueDepths.OF_ONE,
                                objectOf(
                                        "messages",
                                        count,
                                        "due",
                                        count,
                                        "in-flight",
                                        count,
                                        "delayed",
                                        count,
                                        "consumers",
                                        count))));
        return Json.object(
                "openapi",
                "3.0.3",
                "info",
                Json.object("title", "Corduroy management API", "version", "1"),
                "security",
                List.of(Map.of("basic", List.of()), Map.of("bearer", List.of()), Map.of()),
                "paths",
                paths,
                "components",
                Json.object(
                        "schemas",
                        Map.of("Error", objectOf("code", STRING, "message", STRING)),
                        "securitySchemes",
                        Json.object(
                                "basic",
                                Json.object("type", "http", "scheme", "basic"),
                                "bearer",
                                Json.object("type", "http", "scheme", "bearer"))));
    }

    private static void add(
            Map<String, Object> paths, String key, String summary, Object body, List<Field> query, Object result) {
        Map<String, Object> operation = operation(key, summary, query, result);
        operation.put("requestBody", Json.object("required", true, "content", content(body)));
        paths.put(Router.API + key.replace('.', '/'), Map.of("post", operation));
    }

    private static Map<String, Object> operation(String key, String summary, List<Field> query, Object result) {
        List<?> parameters = query.stream()
                .map(field -> Json.object(
                        "name",
                        field.name(),
                        "in",
                        "query",
                        "description",
                        field.description(),
                        "schema",
                        Map.of("type", field.type())))
                .toList();
        Object responses = Json.object(
                "200",
                Json.object("description", "Success.", "content", content(result)),
                "default",
                Json.object(
                        "description", "Failure.", "content", content(Map.of("$ref", "#/components/schemas/Error"))));
        return Json.object(
                "operationId",
                key,
                "tags",
                List.of(key.substring(0, key.indexOf('.'))),
                "summary",
                summary,
                "parameters",
                parameters,
                "responses",
                responses);
    }

    private static Map<String, Object> arguments(AdminVerb verb) {
        List<Field> fields = new ArrayList<>();
        Stream.concat(VerbSpec.of(verb).required().stream(), VerbSpec.of(verb).optional().stream())
                .forEach(each ->
                        fields.add(new Field(each.key(), each.isFlag() ? "boolean" : "string", each.description())));
        if (VerbSpec.of(verb).takesSettings()) {
            for (DestinationSetting each : DestinationSetting.values()) {
                fields.add(new Field(each.key(), "string", each.description() + " Allowed: " + each.allowed() + "."));
            }
        }
        return schema(
                fields,
                VerbSpec.of(verb).required().stream().map(AdminArgument::key).toList());
    }

    private static Map<String, Object> rows(AdminVerb verb) {
        Map<String, String> descriptions = new HashMap<>();
        Stream.of(DestinationSetting.values()).forEach(each -> descriptions.put(each.key(), each.description()));
        Stream.of(AdminColumn.values()).forEach(each -> descriptions.put(each.key(), each.description()));
        List<Field> columns = VerbSpec.of(verb).columns().stream()
                .map(key -> new Field(key, "string", descriptions.getOrDefault(key, "")))
                .toList();
        Map<String, Object> members = membersOfRows(columns);
        if (VerbExecutor.mayLeaveDelayed(verb)) {
            members.put(VerbExecutor.DELAYED_LEFT, Map.of("type", "integer"));
        }
        return Json.object("type", "object", "properties", members);
    }

    private static Map<String, Object> rows(List<Field> columns) {
        return Json.object("type", "object", "properties", membersOfRows(columns));
    }

    private static Map<String, Object> membersOfRows(List<Field> columns) {
        return Json.object(
                "total",
                Map.of("type", "integer"),
                "rows",
                arrayOf(schema(columns, List.of())),
                "stale",
                objectOf("age-ms", Map.of("type", "integer"), "message", STRING));
    }

    private static Map<String, Object> schema(List<Field> fields, List<String> required) {
        Map<String, Object> properties = new LinkedHashMap<>();
        for (Field field : fields) {
            Map<String, Object> property = field.type().equals("array")
                    ? arrayOf(objectOf("name", STRING, "type", STRING, "value", STRING))
                    : Json.object("type", field.type());
            property.put("description", field.description());
            properties.put(field.name(), property);
        }
        Map<String, Object> schema = Json.object("type", "object", "properties", properties);
        if (!required.isEmpty()) {
            schema.put("required", required);
        }
        return schema;
    }

    private static Map<String, Object> objectOf(Object... properties) {
        return Json.object("type", "object", "properties", Json.object(properties));
    }

    private static Map<String, Object> arrayOf(Object items) {
        return Json.object("type", "array", "items", items);
    }

    private static Map<String, Object> content(Object schema) {
        return Map.of(
                schema.equals(BINARY) ? "application/octet-stream" : "application/json", Map.of("schema", schema));
    }
}
