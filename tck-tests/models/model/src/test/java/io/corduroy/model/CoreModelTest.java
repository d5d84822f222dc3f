package io.corduroy.model;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares Artemis' client on Corduroy with the model. */
@Tag("slow")
class CoreModelTest extends ListenerModel {
    @Test
    @Tag("full")
    void kills() throws Exception {
        killNodes(findings("kills", " -Pfull"));
    }

    @Override
    String setting() {
        return "artemis.address";
    }

    @Override
    ForeignClient client(Corduroy servers, List<String> addresses) {
        return new CoreClient(servers, addresses);
    }

    @Override
    List<History> histories(long offset, int count) {
        return CoreClient.histories(offset, count);
    }
}
