package io.corduroy.kafka.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyedListsTest {
    private static final int ENTRIES = 1_000;

    private long hashes;

    private final class Counted extends DeleteRecordsPartitionResult {
        @Override
        public int hashCode() {
            hashes++;
            return super.hashCode();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void repeatedAndConsecutiveNumbersTakeLinearWork(int step) {
        List<Integer> numbers =
                IntStream.range(0, ENTRIES).mapToObj(i -> i * step).toList();
        Collection<DeleteRecordsPartitionResult> keyed = new DeleteRecordsTopicResult().partitions();

        KeyedLists.fillByNumber(
                keyed,
                numbers.stream()
                        .map(number -> new Counted().setPartitionIndex(number))
                        .toList(),
                DeleteRecordsPartitionResult::partitionIndex,
                DeleteRecordsPartitionResult::setPartitionIndex);

        assertThat(hashes).isLessThan(20L * ENTRIES);
        assertThat(keyed.stream()
                        .map(DeleteRecordsPartitionResult::partitionIndex)
                        .toList())
                .isEqualTo(numbers);
    }
}
