package io.corduroy.artemis;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.corduroy.artemis.message.CoreMessageConverter;
import io.corduroy.artemis.message.CoreNames;
import io.corduroy.artemis.wire.CoreInput;
import io.corduroy.artemis.wire.CoreRequest;
import io.corduroy.artemis.wire.CoreWireMessage;
import io.corduroy.artemis.wire.RoutingKind;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.OutboundMessage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import io.corduroy.transport.codec.MalformedFrameException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Serves the two management operations with which WildFly deploys a destination definition. Every other request gets a
 * failure as its reply, because its sender would wait for ever.
 */
record Management(CoreSession session, Consumer<OutboundMessage> replier) {
    static final String ADDRESS = "activemq.management";

    private static final JsonFactory JSON = new JsonFactory();
    private static final int MAX_REQUEST_BYTES = 64 << 10;

    /** Completes when the reply is sent. */
    void execute(CoreWireMessage request, Completion<Nothing> completion) {
        if (!(request.properties().get(CoreMessageConverter.REPLY_TO) instanceof String replyTo)) {
            operate(request, completion);
            return;
        }
        DestinationName stated = CoreNames.ofReply(replyTo);
        Completion<DestinationName> found = completion.after(to -> operate(
                request,
                Completion.of(
                        done -> replier.accept(reply(request, to, true, "[]")),
                        failure -> replier.accept(reply(request, to, false, arrayOf(failure.text()))))));
        if (stated.name().equals(replyTo)) { // the Core API gives a bare address
            session.client.addresses.resolveForSend(replyTo, RoutingKind.UNSTATED, found);
        } else {
            found.onDone(stated);
        }
    }

    private static String arrayOf(String text) {
        return "[\"" + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + "\"]";
    }

    private static OutboundMessage reply(CoreWireMessage request, DestinationName to, boolean succeeded, String json) {
        OutboundMessage reply = new OutboundMessage(to);
        reply.fields.text(json);
        reply.property("_AMQ_OperationSucceeded", succeeded);
        if (request.properties().get(CoreMessageConverter.CORRELATION_ID) instanceof String correlationId) {
            reply.fields.correlationId(correlationId);
        } else if (request.id() != null) {
            reply.fields.correlationId("ID:" + request.id());
        }
        return reply;
    }

    private void operate(CoreWireMessage request, Completion<Nothing> completion) {
        Object operation = request.properties().get("_AMQ_OperationName");
        boolean createsQueue = "createQueue".equals(operation);
        if (!"broker".equals(request.properties().get("_AMQ_ResourceName"))
                || !(createsQueue || "createAddress".equals(operation))) {
            completion.onFailed(CoreErrors.unsupported(
                    "management other than createAddress and createQueue",
                    "use the corduroy command, the HTTP API or Jolokia"));
            return;
        }
        Completion<Nothing> created = QueueRequestHandler.ignoringConflict(completion);
        try {
            Map<String, String> arguments = argumentsOf(request.body(), createsQueue);
            String address = arguments.getOrDefault("address", arguments.getOrDefault("name", ""));
            String routing = arguments.getOrDefault("routing-type", "MULTICAST");
            // Further input waits, because the reply keeps the whole request in memory.
            Completion<Nothing> held = session.client.socket.holding(created);
            if (createsQueue) {
                session.queues.create(queueOf(address, routing, arguments), held);
                session.client.chargeSession(
                        session.mode.channel(), request.body().remaining());
            } else if (routing.contains("MULTICAST")) {
                session.client.connection().create(CoreNames.of(Kind.TOPIC, address), held);
            } else {
                held.onDone(Nothing.NOTHING);
            }
        } catch (IOException | MalformedFrameException e) {
            completion.onFailed(
                    Failure.invalid("the arguments of " + operation + " are not supported: " + e.getMessage()));
        }
    }

    /** The gateway refuses the attributes that it does not know. */
    private static CoreRequest.CreateQueue queueOf(String address, String routing, Map<String, String> arguments) {
        Map<String, String> options = new TreeMap<>(arguments);
        options.keySet()
                .removeAll(
                        Set.of("address", "name", "filter-string", "routing-type", "durable", "auto-create-address"));
        return new CoreRequest.CreateQueue(
                address,
                arguments.getOrDefault("name", address),
                arguments.getOrDefault("filter-string", ""),
                routing.equals("ANYCAST") ? RoutingKind.ANYCAST : RoutingKind.MULTICAST,
                true,
                false,
                false,
                false,
                options.entrySet().stream().map(Object::toString).collect(Collectors.joining("&")),
                true);
    }

    /** Names the arguments, which are a JSON array: strings by their place, or one queue configuration in JSON. */
    private static Map<String, String> argumentsOf(ByteBuffer body, boolean ofQueue)
            throws IOException, MalformedFrameException {
        CoreInput in = new CoreInput(body);
        if (in.remaining() > MAX_REQUEST_BYTES || !in.readBoolean()) {
            throw new IOException("they are missing or too long");
        }
        List<String> texts = new ArrayList<>();
        try (JsonParser json = JSON.createParser(in.readText())) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.VALUE_STRING || token == JsonToken.VALUE_NULL) {
                    texts.add(json.getValueAsString(""));
                } else if (token.isNumeric()) {
                    throw new IOException("a queue has no limit on its consumers");
                }
            }
        }
        Map<String, String> named = new HashMap<>();
        if (ofQueue && texts.size() == 1) {
            try (JsonParser json = JSON.createParser(texts.get(0))) {
                for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                    if (token.isScalarValue() && json.currentName() != null) {
                        named.put(json.currentName(), json.getText());
                    }
                }
            }
            return named;
        }
        if (!texts.isEmpty() && texts.get(texts.size() - 1).matches("((ANY|MULTI)CAST,?){1,2}")) {
            named.put("routing-type", texts.remove(texts.size() - 1));
        }
        List<String> keys = List.of("address", "name", "filter-string");
        for (int i = 0; i < Math.min(keys.size(), texts.size()); i++) {
            named.put(keys.get(i), texts.get(i));
        }
        return named;
    }
}
