package io.corduroy.http;

import io.corduroy.broker.access.Right;
import io.corduroy.client.engine.routing.ForeignSelector;
import io.corduroy.http.RequestFields.Field;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.stream.StreamStart;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.HttpService;
import io.corduroy.server.admin.AdminAuthorizer.Caller;
import io.corduroy.server.admin.BlockingClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Pages through a backlog. The browser stays open between pages, so every page costs the same. */
final class MessageBrowsing implements AutoCloseable {
    static final List<Field> FIELDS = List.of(
            new Field("name", "string", "Name of the queue or topic, or " + SubscriptionAddress.FORM + "."),
            new Field("kind", "string", "queue (default) or topic."),
            new Field("selector", "string", "Only messages that match this JMS selector."),
            new Field("retained", "boolean", "Include in-flight and retained messages. Always so for a topic."),
            new Field(
                    "delayed",
                    "boolean",
                    "Only the delayed messages of a queue or subscription, by due time within each queue partition."),
            new Field("newest-first", "boolean", "Start with the newest message, whatever its priority."),
            new Field("from", "string", "Read a stream from " + StreamStart.ALLOWED + "."),
            new Field("stream-partition", "integer", "Read only this partition of a stream, counted from 0."),
            new Field("count", "integer", "Maximum number of messages, up to 100. Default: 25."),
            new Field(
                    "cursor",
                    "string",
                    "From the previous page, with the same arguments. Valid once, on this node, for five minutes."));
    private static final int MAX_CURSORS = 32;
    private static final Executor AFTER_EXPIRY = CompletableFuture.delayedExecutor(5, TimeUnit.MINUTES, Runnable::run);

    private final HttpService.Context context;
    private final long maxBytes;
    private final Map<CursorKey, BrowseCursor> cursors = new LinkedHashMap<>(); // guarded by this; oldest first

    private record CursorKey(String token, String user, BrowseCursor.Query query) {}

    MessageBrowsing(HttpService.Context context, long maxBytes) {
        this.context = context;
        this.maxBytes = maxBytes;
    }

    Map<String, Object> page(Caller caller, Map<String, ?> body) {
        RequestFields fields = new RequestFields(body, FIELDS);
        DestinationName destination = fields.browsed();
        new VerbExecutor(context.node().administration())
                .authorize(caller, "message.browse", user -> user.denial(Right.BROWSE, destination));
        String selector = fields.text("selector").orElse("");
        ForeignSelector.problemOf(selector).ifPresent(problem -> {
            throw new ApiException(ErrorCode.INVALID_SELECTOR, problem);
        });
        BrowseCursor.Query query = new BrowseCursor.Query(
                destination,
                ForeignSelector.translated(selector),
                fields.chooses("retained", "false", "true"),
                fields.subscription()
                        .map(optionsOf(fields)::withBrowsedSubscription)
                        .orElse(optionsOf(fields)));
        if (query.retained() && fields.subscription().isPresent()) {
            throw ApiException.invalid("a subscription retains nothing; to see retained messages, browse its topic");
        }
        long count = fields.number("count", 1, 100, 25);
        BrowseCursor cursor = fields.text("cursor")
                .map(token -> take(new CursorKey(token, caller.user(), query))
                        .orElseThrow(() -> new ApiException(
                                410, "CURSOR_EXPIRED", "the cursor has expired; browse again from the start")))
                .orElseGet(() -> open(query));
        try {
            Map<String, Object> page = Json.object("rows", cursor.read(count));
            if (cursor.isAtEnd()) {
                cursor.close();
            } else {
                CursorKey key = new CursorKey(UUID.randomUUID().toString(), caller.user(), query);
                keep(key, cursor);
                page.put("cursor", key.token());
            }
            return page;
        } catch (RuntimeException e) {
            cursor.close();
            throw e;
        }
    }

    private BrowseCursor open(BrowseCursor.Query query) {
        BlockingClient client = context.clients().get();
        client.limitBuffer(maxBytes, this::trim);
        return new BrowseCursor(client, query, maxBytes);
    }

    private static ConsumerOptions optionsOf(RequestFields fields) {
        ConsumerOptions options =
                fields.chooses("newest-first", "false", "true") ? newestFirst(fields) : streamOptions(fields);
        if (!fields.chooses("delayed", "false", "true")) {
            return options;
        }
        if (!options.map().isEmpty()) {
            throw ApiException.invalid(
                    "\"delayed\" lists a queue's messages by due time; omit \"newest-first\" and \"from\"");
        }
        return options.withBrowsesDelayed();
    }

    private static ConsumerOptions newestFirst(RequestFields fields) {
        if (fields.text("from").isPresent()) {
            throw ApiException.invalid("\"newest-first\" starts at the end; omit \"from\"");
        }
        ConsumerOptions options = ConsumerOptions.NONE.withBrowsesNewestFirst();
        return streamOptions(fields).streamPartition().isEmpty()
                ? options
                : options.withBrowsedPartition(
                        (int) fields.number("stream-partition", 0, QueueLayout.MAX_QUEUE_PARTITIONS - 1, 0));
    }

    private static ConsumerOptions streamOptions(RequestFields fields) {
        Optional<String> partition = fields.text("stream-partition");
        if (fields.text("from").isEmpty() && partition.isEmpty()) {
            return ConsumerOptions.NONE;
        }
        if (fields.destination().kind().isQueue()) {
            throw ApiException.invalid("\"from\" and \"stream-partition\" require a stream, whose \"kind\" is topic");
        }
        ConsumerOptions options =
                ConsumerOptions.NONE.withStart(fields.text("from").orElse("earliest"));
        return partition.map(options::withStreamPartition).orElse(options);
    }

    private synchronized Optional<BrowseCursor> take(CursorKey key) {
        return Optional.ofNullable(cursors.remove(key));
    }

    private synchronized void keep(CursorKey key, BrowseCursor cursor) {
        cursors.put(key, cursor);
        trim();
        String token = key.token(); // the timer must not retain the selector
        AFTER_EXPIRY.execute(() -> expire(token));
    }

    /** Closes the oldest cursors beyond the limits. The newest stays, so that any destination can be paged through. */
    private synchronized void trim() {
        while (cursors.size() > MAX_CURSORS
                || (cursors.size() > 1
                        && cursors.values().stream()
                                        .mapToLong(BrowseCursor::heldBytes)
                                        .sum()
                                > maxBytes)) {
            take(cursors.keySet().iterator().next()).ifPresent(BrowseCursor::close);
        }
    }

    private synchronized void expire(String token) {
        cursors.keySet().stream()
                .filter(key -> key.token().equals(token))
                .findAny()
                .flatMap(this::take)
                .ifPresent(BrowseCursor::close);
    }

    @Override
    public synchronized void close() {
        cursors.values().forEach(BrowseCursor::close);
        cursors.clear();
    }
}
