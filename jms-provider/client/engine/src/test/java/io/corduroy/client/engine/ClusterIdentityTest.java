package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.MetadataImage.PartitionInfo;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClusterIdentityTest {
    private final ClusterIdentity installation = new ClusterIdentity();

    private static MetadataImage logs(long... ids) {
        return new MetadataImage(
                1,
                IntStream.range(0, ids.length)
                        .mapToObj(i -> new PartitionInfo(i + 1, 1, "", 1, ids[i]))
                        .toList());
    }

    @Test
    void refusesOtherLogsAndStillAcceptsItsOwn() {
        installation.admit(logs(7, 0), false);
        installation.admit(logs(7, 8));

        assertThat(installation.admit(logs(5), false)).isFalse();
        assertThat(installation.admit(logs(5), true)).isFalse();
        assertThat(installation.admit(logs(0, 5))).isFalse();
        assertThat(installation.admit(logs(7, 8, 9), false)).isTrue();
    }

    @Test
    void acceptsAClusterThatHasReplacedSomeOfItsLogs() {
        installation.admit(logs(7, 8), false);

        assertThat(installation.admit(logs(7, 5), false)).isTrue();
    }

    @Test
    void givesUpOnceAllAddressesHaveLedElsewhereForAMinute() {
        List<String> both = List.of("a", "b");

        assertThat(installation.refusal("a", both, 0).code().passes()).isTrue();
        assertThat(installation.refusal("a", both, 70_000).code().passes()).isTrue();
        assertThat(installation.refusal("b", both, 70_000).code().passes()).isTrue();
        assertThat(installation.refusal("a", both, 130_000).code().passes()).isFalse();
    }

    @Test
    void aBrokerInMemoryBindsNoConnection() {
        installation.admit(logs(7), true);

        assertThat(installation.admit(logs(5), true)).isTrue();
        assertThat(installation.admit(logs(6), false)).isTrue();
        assertThat(installation.admit(logs(7), true)).isFalse();
    }
}
