package io.corduroy.model;

import java.util.List;
import org.junit.jupiter.api.Tag;

/** Compares Qpid JMS on Corduroy with the model. */
@Tag("slow")
class AmqpModelTest extends ListenerModel {
    @Override
    String setting() {
        return "amqp.address";
    }

    @Override
    ForeignClient client(Corduroy servers, List<String> addresses) {
        return new QpidClient(servers, addresses, "");
    }

    @Override
    List<History> histories(long offset, int count) {
        return QpidClient.histories(offset, count, any -> true);
    }
}
