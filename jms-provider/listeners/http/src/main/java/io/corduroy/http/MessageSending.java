package io.corduroy.http;

import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.access.Right;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.client.engine.Route;
import io.corduroy.client.engine.SendCompletion;
import io.corduroy.client.engine.SendRequest;
import io.corduroy.client.message.VendorProperties;
import io.corduroy.client.send.ScheduleProperties;
import io.corduroy.http.RequestFields.Field;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.message.SenderProperties;
import io.corduroy.protocol.value.MessageIdentity;
import io.corduroy.server.HttpService;
import io.corduroy.server.admin.AdminAuthorizer.Caller;
import io.corduroy.server.config.Settings;
import jakarta.jms.JMSException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Sends one message for an HTTP user and waits until it is confirmed. */
final class MessageSending {
    static final List<Field> FIELDS = List.of(
            new Field("name", "string", "Name of the queue or topic."),
            new Field("kind", "string", "queue (default) or topic."),
            new Field("text", "string", "Body of a TextMessage."),
            new Field(
                    "properties",
                    "object",
                    "JSON object of strings, numbers and booleans, such as {\"region\": \"EU\"}."),
            new Field("base64", "string", "Body of a BytesMessage, instead of text."),
            new Field("correlation-id", "string", "JMSCorrelationID."),
            new Field("type", "string", "JMSType."),
            new Field("group", "string", "JMSXGroupID."),
            new Field("priority", "integer", "0 to 9. Default: 4."),
            new Field("non-persistent", "boolean", "The message does not survive a restart."),
            new Field("ttl-ms", "integer", "Time to live in milliseconds. Default: unlimited."),
            new Field("delay-ms", "integer", "Delivery delay in milliseconds."));
    private static final int SESSION = 1;
    private static final long MAX_TIME_MS = TimeUnit.DAYS.toMillis(36_500);

    private final HttpService.Context context;
    private final SendRates rates = new SendRates();
    private final SendingClients clients;

    MessageSending(HttpService.Context context) {
        this.context = context;
        clients = new SendingClients(context.clients());
    }

    Map<String, Object> send(Caller caller, Map<String, ?> body) {
        RequestFields fields = new RequestFields(body, FIELDS);
        DestinationName destination = fields.destination();
        Permissions permissions = new VerbExecutor(context.node().administration())
                .authorize(caller, "message.send", user -> user.denial(Right.SEND, destination));
        rates.admit(caller.user(), permissions.maxRate(), System.nanoTime());
        ByteBuffer message = encode(caller, fields);
        String group = fields.text("group").orElse("");
        long nowMs = System.currentTimeMillis();
        Schedule schedule = Schedule.of(fields, nowMs);
        return clients.with(sender -> {
            int turn = sender.requests++;
            Route route = PendingResult.call(sender.client, (engine, done) -> {
                if (turn == 0) {
                    engine.openSession(SESSION);
                    engine.failBlockedSends(SESSION); // a waiting request would occupy a worker
                }
                engine.forgetDestination(destination); // it may have been deleted or have grown
                engine.route(SESSION, destination, false, done);
            });
            // Requests have no order among each other, so they take turns on the queue partitions.
            int own = (route.ownQueuePartition() + turn) % route.partitionSet().size();
            Route.Target target = route.withOwnQueuePartition(own).targetFor(destination, group, message);
            long sequence = sender.sequences.merge(target.partition(), 1L, Long::sum);
            SendRequest request = new SendRequest(
                    SESSION,
                    target.destination(),
                    target.partition(),
                    sequence,
                    false,
                    !fields.chooses("non-persistent", "false", "true"),
                    (int) fields.number("priority", 0, 9, 4),
                    nowMs,
                    schedule.timeToLiveMs(),
                    schedule.delayMs(),
                    group,
                    0,
                    Origin.HERE,
                    message);
            ProducerIdentity producer =
                    PendingResult.call(sender.client, (engine, done) -> engine.send(request, new Confirmation(done)));
            return Json.object("id", new MessageIdentity(producer.logId(), producer.number(), sequence).toString());
        });
    }

    private ByteBuffer encode(Caller caller, RequestFields fields) {
        if (fields.text("text").isPresent() && fields.text("base64").isPresent()) {
            throw ApiException.invalid("give either \"text\" or \"base64\"");
        }
        MessageFields message = new MessageFields().text(fields.text("text").orElse(""));
        fields.text("correlation-id").ifPresent(message::correlationId);
        fields.text("type").ifPresent(message::type);
        fields.text("group").ifPresent(message::groupId);
        if (context.config().get(Settings.LOGIN_POPULATE_USER_ID)
                && !caller.user().isEmpty()) {
            message.property(SenderProperties.USER_ID, caller.user());
        }
        try {
            fields.text("base64")
                    .ifPresent(text -> message.body(
                            BodyType.BYTES, ByteBuffer.wrap(Base64.getDecoder().decode(text))));
            fields.object("properties").forEach((name, value) -> {
                if (name.toString().startsWith("JMS") && !name.equals(DuplicateDetection.PROPERTY)) {
                    throw ApiException.invalid("property \"" + name + "\": names starting with JMS are reserved");
                }
                if (!VendorProperties.SCHEDULE.contains(name.toString())) {
                    message.property(name.toString(), value);
                }
            });
            return MessageEncoder.encode(message);
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid(e.getMessage());
        }
    }

    /**
     * The times from the request's fields and from the scheduling properties of Classic and Artemis. Classic's delay is
     * added to the time to live, whose limit is therefore doubled.
     */
    private record Schedule(long timeToLiveMs, long delayMs) {
        static Schedule of(RequestFields fields, long nowMs) {
            Map<?, ?> properties = fields.object("properties");
            long timeToLiveMs = fields.number("ttl-ms", 0, MAX_TIME_MS, 0);
            long delayMs = fields.number("delay-ms", 0, MAX_TIME_MS, 0);
            try {
                if (ScheduleProperties.repeats(properties::get).count() > 0) {
                    throw ApiException.invalid(VendorProperties.SCHEDULED_REPEAT
                            + " is not supported over HTTP; send each message with its own \"delay-ms\"");
                }
                return new Schedule(
                        Math.min(2 * MAX_TIME_MS, ScheduleProperties.timeToLiveMs(properties::get, timeToLiveMs)),
                        Math.min(MAX_TIME_MS, ScheduleProperties.delayMs(properties::get, delayMs, nowMs)));
            } catch (JMSException e) {
                throw ApiException.invalid(e.getMessage());
            }
        }
    }

    private record Confirmation(Completion<ProducerIdentity> done) implements SendCompletion {
        @Override
        public void onConfirmed(ProducerIdentity identity) {
            done.onDone(identity);
        }

        @Override
        public void onFailed(Failure failure) {
            done.onFailed(failure);
        }
    }
}
