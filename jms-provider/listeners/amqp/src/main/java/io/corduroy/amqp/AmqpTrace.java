package io.corduroy.amqp;

import io.corduroy.server.trace.FrameText;
import io.corduroy.server.trace.FrameTrace;
import io.corduroy.transport.Link;
import java.util.Set;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.DeliveryTag;
import org.apache.qpid.protonj2.types.Symbol;

/** Traces AMQP's performatives. Of a transfer's payload, only the size is shown. */
final class AmqpTrace {
    private static final FrameText TEXT = new FrameText(
            "org.apache.qpid.protonj2.types.",
            Set.of("containerId", "name", "address", "mechanism", "condition", "distributionMode"),
            AmqpTrace::simplified);
    private static final FrameTrace<Traced> TRACE = new FrameTrace<>("amqp", AmqpTrace::text);

    private record Traced(int channel, Object performative, int payloadBytes) {}

    private AmqpTrace() {}

    static void onReceived(Link<?> link, AmqpFrameCodec.Frame frame) {
        if (TRACE.isOn(link)) {
            TRACE.onReceived(
                    link,
                    new Traced(
                            frame.channel(),
                            frame.performative(),
                            frame.payload().remaining()));
        }
    }

    static void onSending(Link<?> link, int channel, Object performative, int payloadBytes) {
        if (TRACE.isOn(link)) {
            TRACE.onSending(link, new Traced(channel, performative, payloadBytes));
        }
    }

    private static String text(Traced frame) {
        return TEXT.of(frame.performative()) + " channel=" + frame.channel()
                + (frame.payloadBytes() > 0 ? " payload=" + frame.payloadBytes() + "B" : "");
    }

    private static Object simplified(Object value) {
        if (value instanceof Binary || value instanceof DeliveryTag) {
            return "";
        }
        return value instanceof Symbol ? value.toString() : value;
    }
}
