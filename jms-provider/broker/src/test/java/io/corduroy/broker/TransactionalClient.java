package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.protocol.stream.StreamCursor;
import io.corduroy.protocol.transaction.Caller;
import io.corduroy.protocol.transaction.TopicPartitions;
import io.corduroy.protocol.transaction.TransactionCodec;
import io.corduroy.protocol.transaction.TransactionError;
import io.corduroy.protocol.transaction.TransactionRequest;
import io.corduroy.protocol.transaction.TransactionResponse;
import io.corduroy.protocol.value.AppendStatus;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A transactional producer that speaks frames. Log partition 1 coordinates, and partition 2 has its stream and its group. */
final class TransactionalClient {
    static final int TIMEOUT_MS = 60_000;

    /** The two partitions, and the messages between them. */
    static final class Logs {
        final TestPartition coordinator;
        final TestPartition data;
        final ArrayDeque<PartitionMessage> inTransit = new ArrayDeque<>();
        private long connections;

        Logs() {
            this(BrokerConfig.defaults());
        }

        Logs(BrokerConfig config) {
            coordinator = partition(1, config);
            data = partition(2, config);
        }

        private TestPartition partition(int number, BrokerConfig config) {
            TestPartition partition = new TestPartition(number, config, TestPartition.SMALL, number);
            partition.partitionCount = 2;
            partition.neighbours = (to, message) -> inTransit.add(message);
            return partition;
        }

        /** Runs both partitions and delivers their messages until nothing is left to do. */
        void settle() {
            coordinator.settle();
            data.settle();
            while (!inTransit.isEmpty()) {
                deliver(inTransit.remove());
            }
        }

        void deliver(PartitionMessage message) {
            TestPartition to = message.from() == 1 ? data : coordinator;
            to.engine.onPartitionMessage(PartitionMessageCodec.decode(PartitionMessageCodec.encode(message)), to.nowMs);
            to.settle();
        }

        void advance(long ms) {
            coordinator.advance(ms);
            data.advance(ms);
            settle();
        }
    }

    final Logs logs;
    final String id;
    String user = "";
    Function<String, ByteBuffer> encoder = TestClient::text;
    long producerId = Caller.NONE;
    int epoch = Caller.NONE;
    int sequence;
    boolean resumes;

    private TestClient toCoordinator;
    private TestClient toData;
    private long connection;
    private long connectedMs;

    TransactionalClient(Logs logs, String id) {
        this.logs = logs;
        this.id = id;
        reconnect();
    }

    TransactionalClient reconnect() {
        toCoordinator = attach(logs.coordinator);
        toData = attach(logs.data);
        connection = ++logs.connections;
        connectedMs = Math.max(logs.coordinator.nowMs, logs.data.nowMs);
        return this;
    }

    private TestClient attach(TestPartition partition) {
        TestClient client = new TestClient(partition, "", false);
        client.user = user;
        client.attach();
        return client;
    }

    Caller caller() {
        return new Caller(id, producerId, epoch, connection, connectedMs);
    }

    /** Sends a request and runs its partition, without delivering messages to the other. */
    void tell(TransactionRequest request) {
        boolean toGroup = request instanceof TransactionRequest.CommitOffsets
                || request instanceof TransactionRequest.ListProducers;
        TestClient client = toGroup ? toData : toCoordinator;
        client.tell(new ClientFrame.TransactionCall(
                toGroup ? 2 : 1, client.nextRequest(), TransactionCodec.encode(request)));
        (toGroup ? logs.data : logs.coordinator).settle();
    }

    Optional<TransactionResponse> poll() {
        return List.of(toCoordinator, toData).stream()
                .filter(client ->
                        !client.all(ServerFrame.TransactionReply.class).isEmpty())
                .findFirst()
                .map(client -> TransactionCodec.response(
                        client.take(ServerFrame.TransactionReply.class).response()));
    }

    TransactionResponse ask(TransactionRequest request) {
        tell(request);
        logs.settle();
        return poll().orElseThrow();
    }

    TransactionError tryInit() {
        TransactionResponse response = ask(new TransactionRequest.Init(caller(), TIMEOUT_MS));
        if (response.succeeded()) {
            producerId = response.id().producer().id();
            epoch = response.id().producer().epoch();
            sequence = 0;
        }
        return response.error();
    }

    TransactionalClient init() {
        assertThat(tryInit()).isEqualTo(TransactionError.NONE);
        return this;
    }

    TransactionRequest.Add addRequest() {
        return new TransactionRequest.Add(caller(), List.of(2), List.of(new TopicPartitions("news", List.of(0))));
    }

    /** Begins a transaction, and sends a batch in it. */
    TransactionalClient begin(String... texts) {
        assertThat(ask(addRequest()).error()).isEqualTo(TransactionError.NONE);
        if (texts.length > 0) {
            assertThat(send(texts)).isEqualTo(AppendStatus.STORED);
        }
        return this;
    }

    AppendStatus send(String... texts) {
        ByteBuffer packed = ByteBuffer.allocate(
                Arrays.stream(texts).mapToInt(text -> 20 + text.length()).sum());
        Arrays.stream(texts).forEach(text -> MessageBatch.put(packed, 1_000, encoder.apply(text)));
        ClientFrame.Append batch = new ClientFrame.Append(
                2,
                toData.nextRequest(),
                toData.open(TestClient.NEWS),
                producerId,
                epoch,
                sequence,
                packed.flip(),
                resumes,
                true);
        AppendStatus status = toData.ask(batch, ServerFrame.Appended.class).status();
        sequence += status == AppendStatus.STORED ? texts.length : 0;
        return status;
    }

    TransactionResponse sendOffsets(GroupRequest commit) {
        return ask(new TransactionRequest.CommitOffsets(caller(), commit));
    }

    TransactionError end(boolean commit) {
        return ask(new TransactionRequest.End(caller(), commit)).error();
    }

    void commit() {
        assertThat(end(true)).isEqualTo(TransactionError.NONE);
    }

    void abort() {
        assertThat(end(false)).isEqualTo(TransactionError.NONE);
    }

    /** Creates a stream on partition 2, and returns its ID. */
    static int createStream(TestClient admin, DestinationName name) {
        admin.done(admin.admin("topic.create", Map.of("name", name.name(), "stream", "true")));
        return admin.open(name);
    }

    /** What a read from offset 0 gets. */
    static List<String> read(TestClient client, int stream, boolean uncommitted) {
        List<String> texts = new ArrayList<>();
        long offset = 0;
        ServerFrame.Fetched fetched;
        do {
            fetched = client.ask(
                    TestFrames.read(2, client.nextRequest(), stream, 0, offset, 1 << 20, 0, "", false, uncommitted),
                    ServerFrame.Fetched.class);
            StreamCursor cursor = new StreamCursor(fetched.messages(), offset);
            while (cursor.next()) {
                texts.add(EncodedMessage.of(cursor.message()).text().orElseThrow());
            }
            offset += fetched.count();
        } while (fetched.count() > 0);
        return texts;
    }
}
