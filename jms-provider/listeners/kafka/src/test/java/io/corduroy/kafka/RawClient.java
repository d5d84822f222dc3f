package io.corduroy.kafka;

import io.corduroy.server.config.ListenAddress;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** Sends requests that the Java client would not, or not in that order. */
final class RawClient implements AutoCloseable {

    private final Socket socket;
    private final DataInputStream in;
    private final ArrayDeque<RequestHeader> sent = new ArrayDeque<>();
    private int correlationId = 1 << 30; // as on an old connection

    RawClient(String bootstrap) throws IOException {
        ListenAddress address = ListenAddress.parse(bootstrap).orElseThrow();
        socket = new Socket(InetAddress.getLoopbackAddress(), address.port());
        socket.setSoTimeout(30_000);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
    }

    static ProduceRequestData produce(String topic, int partition, MemoryRecords records) {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1);
        request.topicData()
                .add(new TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(
                                new PartitionProduceData().setIndex(partition).setRecords(records))));
        return request;
    }

    /** Reads partition i from the i-th offset. */
    static FetchRequestData fetch(String topic, int partitionMaxBytes, long... offsets) {
        List<FetchPartition> partitions = IntStream.range(0, offsets.length)
                .mapToObj(i -> new FetchPartition()
                        .setPartition(i)
                        .setFetchOffset(offsets[i])
                        .setPartitionMaxBytes(partitionMaxBytes))
                .toList();
        return new FetchRequestData()
                .setMinBytes(1)
                .setMaxWaitMs(50_000)
                .setTopics(List.of(new FetchTopic().setTopic(topic).setPartitions(partitions)));
    }

    /** Names the client library, as its first request does. */
    RawClient identifyAs(String software) throws IOException {
        send(new ApiVersionsRequestData().setClientSoftwareName(software).setClientSoftwareVersion("1"), 3)
                .receive();
        return this;
    }

    RawClient send(ApiMessage request, int version) throws IOException {
        RequestHeader header =
                new RequestHeader(ApiKeys.forId(request.apiKey()), (short) version, "raw", ++correlationId);
        ByteBuffer bytes = RequestUtils.serialize(header.data(), header.headerVersion(), request, (short) version);
        sent.add(header);
        write(ByteBuffer.allocate(4 + bytes.remaining())
                .putInt(bytes.remaining())
                .put(bytes)
                .array());
        return this;
    }

    void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /** Exchanges SASL tokens as after SaslHandshake version 0. */
    byte[] exchangeBare(byte[] token) throws IOException {
        write(ByteBuffer.allocate(4 + token.length)
                .putInt(token.length)
                .put(token)
                .array());
        return in.readNBytes(in.readInt());
    }

    /** Fails unless the next response belongs to the oldest request. */
    AbstractResponse receive() throws IOException {
        return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), sent.remove());
    }

    PartitionProduceResponse produced() throws IOException {
        return ((ProduceResponseData) receive().data())
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0);
    }

    List<PartitionData> fetched() throws IOException {
        return ((FetchResponseData) receive().data()).responses().get(0).partitions();
    }

    /** The epoch of partition 0 in the metadata. */
    int leaderEpoch(String topic) throws IOException {
        MetadataRequestData request =
                new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(topic)));
        return ((MetadataResponseData) send(request, 13).receive().data())
                .topics()
                .iterator()
                .next()
                .partitions()
                .get(0)
                .leaderEpoch();
    }

    /** The offset at which an epoch of partition 0 ends. */
    long endOfEpoch(String topic, int epoch) throws IOException {
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData();
        request.topics()
                .add(new OffsetForLeaderTopic()
                        .setTopic(topic)
                        .setPartitions(List.of(new OffsetForLeaderPartition().setLeaderEpoch(epoch))));
        return ((OffsetForLeaderEpochResponseData) send(request, 4).receive().data())
                .topics()
                .iterator()
                .next()
                .partitions()
                .get(0)
                .endOffset();
    }

    boolean isClosedByServer() throws IOException {
        return in.read() < 0;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
