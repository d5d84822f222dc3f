package io.corduroy.kafka.transaction;

import io.corduroy.kafka.api.ApiTable;
import io.corduroy.kafka.api.ConcurrencyLimit;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.heap.HeapLimit;
import java.util.function.LongSupplier;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The APIs of transactions. The versions end before those that belong to {@code transaction.version} 2 (KIP-890). */
public final class TransactionApis {

    private TransactionApis() {}

    public static void register(ApiTable apis, LongSupplier clockMs, Heap heap) {
        apis.add(ApiKeys.INIT_PRODUCER_ID, 0, 5, InitProducerIdRequestData.class, new ProducerApis()::init);
        apis.add(ApiKeys.ADD_PARTITIONS_TO_TXN, 0, 3, AddPartitionsToTxnRequestData.class, AddPartitions::handle);
        apis.add(ApiKeys.ADD_OFFSETS_TO_TXN, 0, 4, AddOffsetsToTxnRequestData.class, ProducerApis::addOffsets);
        apis.add(ApiKeys.END_TXN, 0, 4, EndTxnRequestData.class, ProducerApis::end);
        apis.add(ApiKeys.TXN_OFFSET_COMMIT, 0, 4, TxnOffsetCommitRequestData.class, ProducerApis::commitOffsets);
        ConcurrencyLimit readers = new ConcurrencyLimit(heap.count(HeapLimit.KAFKA_TRANSACTION_READERS, 1));
        apis.add(
                ApiKeys.DESCRIBE_PRODUCERS,
                0,
                0,
                DescribeProducersRequestData.class,
                readers.before(DescribeHandlers::producers));
        apis.add(
                ApiKeys.DESCRIBE_TRANSACTIONS,
                0,
                0,
                DescribeTransactionsRequestData.class,
                readers.before(DescribeHandlers::transactions));
        apis.add(
                ApiKeys.LIST_TRANSACTIONS,
                0,
                1,
                ListTransactionsRequestData.class,
                readers.before((call, request) -> ListTransactionsHandler.list(call, request, clockMs.getAsLong())));
    }
}
