package io.corduroy.contender;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;

/** Sends one encoded Produce request again and again with {@code acks=all}, so that the client is not the limit. */
final class BatchReplay {

    static final int RECORDS_PER_BATCH = 1_000;

    private static final short VERSION = 11;

    private static final int IN_FLIGHT = 16;
    private static final int TIMEOUT_MS = 30_000;

    private final RequestHeader header = new RequestHeader(ApiKeys.PRODUCE, VERSION, "replay", 1);
    private final ByteBuffer request;

    BatchReplay(String topic, int recordBytes) {
        Random random = new Random(1);
        SimpleRecord[] records = new SimpleRecord[RECORDS_PER_BATCH];
        for (int i = 0; i < records.length; i++) {
            byte[] value = new byte[recordBytes];
            random.nextBytes(value);
            records[i] = new SimpleRecord(System.currentTimeMillis(), value);
        }
        ProduceRequestData data = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS);
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setRecords(MemoryRecords.withRecords(Compression.NONE, records)))));
        ByteBuffer body = new ProduceRequest(data, VERSION).serializeWithHeader(header);
        request = ByteBuffer.allocateDirect(Integer.BYTES + body.remaining());
        request.putInt(body.remaining()).put(body);
    }

    /** Returns when the server on this loopback port has confirmed that many batches. */
    void run(int port, long batches) throws IOException {
        try (SocketChannel socket = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
            long sent = 0;
            for (long confirmed = 0; confirmed < batches; confirmed++) {
                for (; sent < Math.min(batches, confirmed + IN_FLIGHT); sent++) {
                    request.clear();
                    while (request.hasRemaining()) {
                        socket.write(request);
                    }
                }
                ByteBuffer response = read(socket, read(socket, Integer.BYTES).getInt());
                for (Errors error : AbstractResponse.parseResponse(response, header)
                        .errorCounts()
                        .keySet()) {
                    error.maybeThrow();
                }
            }
        }
    }

    private static ByteBuffer read(SocketChannel socket, int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        while (buffer.hasRemaining()) {
            if (socket.read(buffer) < 0) {
                throw new EOFException("the server has closed the connection");
            }
        }
        return buffer.flip();
    }
}
