package io.corduroy.client.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.ReceiptRoute;
import io.corduroy.client.engine.TestMessages;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.transport.Link;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReceiptWriterTest {
    private static final int WIRE_ID = 7;

    private final List<Object> written = new ArrayList<>();
    private final ReceiptWriter writer = new ReceiptWriter();

    @SuppressWarnings("unchecked") // the writer only transmits
    private final Link<Frame> link = (Link<Frame>) Proxy.newProxyInstance(
            Link.class.getClassLoader(),
            new Class<?>[] {Link.class},
            (proxy, method, arguments) -> written.add(arguments[0]));

    private static Delivery delivery(int consumer, long sequence) {
        return TestMessages.delivery(
                1, consumer, 4, sequence, 1, 1, 1, 1, 0, 0, 0, 0, 0, Origin.HERE, ByteBuffer.allocate(0));
    }

    @Test
    void aRouteServesItsConsumerUntilAFrameMayHaveChangedIt() {
        writer.grant(delivery(1, 0), new ReceiptRoute(1, WIRE_ID), link);
        writer.onFrame(new ServerFrame.Done(1, 1));

        assertThat(writer.write(delivery(1, 1))).isTrue();
        assertThat(writer.write(delivery(2, 2))).isFalse();
        writer.onFrame(new ServerFrame.Recall(1, WIRE_ID));
        assertThat(writer.write(delivery(1, 3))).isFalse();
        assertThat(written).containsExactly(new ClientFrame.Receipt(1, WIRE_ID, 4, 1));
    }
}
