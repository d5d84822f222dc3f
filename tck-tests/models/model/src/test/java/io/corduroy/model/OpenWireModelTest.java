package io.corduroy.model;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares Classic's client on Corduroy with the model. */
@Tag("slow")
class OpenWireModelTest extends ListenerModel {
    /** Groups during a commit, and rollbacks of prepared branches: with competitors, before a close, and of non-durable subscribers. */
    @Test
    void rareHistories() throws Exception {
        steady(
                findings("onePartition", " -Pfull"),
                LongStream.of(216, 223, 225, 328, 421, 506, 914, 947, 1011, 1_001_299)
                        .mapToObj(Generator::history)
                        .toList(),
                1);
    }

    @Override
    String setting() {
        return "openwire.address";
    }

    @Override
    ForeignClient client(Corduroy servers, List<String> addresses) {
        return new ClassicClient(servers, addresses);
    }

    @Override
    List<History> histories(long offset, int count) {
        return Findings.histories(offset, count, ClassicClient::runs);
    }
}
