package io.corduroy.model;

import java.util.List;

/** Compares Qpid JMS on Corduroy with the model. */
class AmqpModelTest extends ListenerModel {
    @Override
    String setting() {
        return "amqp.address";
    }

    @Override
    Provider client(Corduroy servers, String address) {
        return new QpidClient(servers, address, "");
    }

    @Override
    List<History> histories(long offset, int count) {
        return QpidClient.histories(offset, count, any -> true);
    }
}
