package io.corduroy.http;

import io.corduroy.broker.access.Right;
import io.corduroy.client.compression.Algorithm;
import io.corduroy.client.compression.CompressedBody;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.http.RequestFields.Field;
import io.corduroy.http.transport.BodyStream;
import io.corduroy.http.transport.Response;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MalformedMessageException;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.MessageAddress;
import io.corduroy.server.HttpService;
import io.corduroy.server.admin.AdminAuthorizer.Caller;
import io.corduroy.server.admin.BlockingClient;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Streams the whole body of a browsed message. It is found by its address, so neither backlog nor size affects the memory needed. */
final class MessageDownloads {
    static final List<Field> FIELDS = List.of(
            new Field("name", "string", "Name of the queue or topic, or " + SubscriptionAddress.FORM + "."),
            new Field("kind", "string", "queue (default) or topic."),
            new Field("id", "string", "From the message's row in a browse response."),
            new Field("address", "string", "From the same row."));
    private static final Set<BodyType> TYPES = Set.of(BodyType.TEXT, BodyType.BYTES, BodyType.OBJECT);
    private static final int PART_BYTES = 64 << 10;
    private static final long FIND_MS = 30_000;
    private static final long MAX_NS = TimeUnit.MINUTES.toNanos(10);

    private final HttpService.Context context;
    private final Executor threads;
    private final Semaphore slots;

    /** With as many downloads at once as there are threads. */
    MessageDownloads(HttpService.Context context, Executor threads, int threadCount) {
        this.context = context;
        this.threads = threads;
        this.slots = new Semaphore(threadCount);
    }

    Response start(Caller caller, Map<String, ?> body) {
        RequestFields fields = new RequestFields(body, FIELDS);
        DestinationName destination = fields.browsed();
        new VerbExecutor(context.node().administration())
                .authorize(caller, "message.download", user -> user.denial(Right.BROWSE, destination));
        String id = fields.text("id").orElse("");
        MessageAddress address = fields.text("address")
                .filter(any -> !id.isEmpty())
                .flatMap(MessageAddress::parse)
                .orElseThrow(() ->
                        ApiException.invalid("\"id\" and \"address\" must be those of a row from message/browse"));
        ConsumerOptions options = fields.subscription()
                .map(ConsumerOptions.NONE::withBrowsedSubscription)
                .orElse(ConsumerOptions.NONE)
                .withBrowsedPartition(address.queuePartition())
                .withBrowsedMessage(address.lane() + ":" + address.sequence());
        BlockingClient client = context.clients().get();
        if (!slots.tryAcquire()) {
            throw new ApiException(ErrorCode.RESOURCE_EXHAUSTED, "too many downloads are running; try again later");
        }
        try {
            boolean delayed = address.delayed();
            Delivery delivery = find(
                    client,
                    new BrowseCursor.Query(destination, "", !delayed, delayed ? options.withBrowsesDelayed() : options),
                    id);
            return Response.streamed("application/octet-stream", new Download(client, bodyOf(client, delivery)))
                    .with("Content-Disposition", "attachment");
        } catch (RuntimeException e) {
            client.close();
            slots.release();
            throw e;
        }
    }

    /** The ID is compared, because a queue that was deleted and created again uses the same addresses. */
    private Delivery find(BlockingClient client, BrowseCursor.Query query, String id) {
        QueuePartitionBrowsers browser = new QueuePartitionBrowsers(
                client, query, HttpLimits.of(context.config()).cursorBytes());
        browser.open();
        try {
            BlockingClient.Event event = browser.poll(FIND_MS)
                    .orElseThrow(() -> new ApiException(
                            ErrorCode.RESOURCE_EXHAUSTED, "the partition does not respond; try again later"));
            if (event.failure().isPresent()) {
                throw ApiException.of(event.failure().get());
            }
            return event.delivery()
                    .filter(found -> MessageView.idOf(found).equals(id))
                    .orElseThrow(() -> new ApiException(
                            ErrorCode.DELIVERY_UNKNOWN,
                            "the message is no longer there; it was consumed, moved or removed"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.of(Failure.closed());
        }
    }

    private static InputStream bodyOf(BlockingClient client, Delivery delivery) {
        try {
            EncodedMessage message = EncodedMessage.of(delivery.message());
            if (!TYPES.contains(message.bodyType())) {
                throw ApiException.invalid(
                        "only a text, bytes or object body can be downloaded; for others, use \"corduroy message export\"");
            }
            InputStream stored = new MessageBodyInput(client, delivery, message.body());
            return message.compression() == 0
                    ? stored
                    : CompressedBody.inflating(Algorithm.of(message.compression()), stored);
        } catch (MalformedMessageException | JMSException e) {
            throw ApiException.invalid("the message cannot be decoded: " + e.getMessage());
        }
    }

    private final class Download implements BodyStream {
        private final BlockingClient client;
        private final InputStream in;
        private final long startNs = System.nanoTime();

        Download(BlockingClient client, InputStream in) {
            this.client = client;
            this.in = in;
        }

        @Override
        public CompletableFuture<ByteBuffer> next() {
            try {
                return CompletableFuture.supplyAsync(this::read, threads);
            } catch (RejectedExecutionException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        private ByteBuffer read() {
            try {
                if (System.nanoTime() - startNs > MAX_NS) {
                    throw new IOException("a download may take at most ten minutes");
                }
                return ByteBuffer.wrap(in.readNBytes(PART_BYTES));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** The input holds nothing but arrays. */
        @Override
        public void close() {
            client.close();
            slots.release();
        }
    }
}
