package io.corduroy.openwire.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.corduroy.transport.codec.MalformedFrameException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.activemq.command.ActiveMQMessage;
import org.apache.activemq.command.BaseCommand;
import org.apache.activemq.command.BrokerInfo;
import org.apache.activemq.command.ConnectionId;
import org.apache.activemq.command.ConnectionInfo;
import org.apache.activemq.command.ConsumerInfo;
import org.apache.activemq.command.ControlCommand;
import org.apache.activemq.command.ExceptionResponse;
import org.apache.activemq.command.FlushCommand;
import org.apache.activemq.command.MessageAck;
import org.apache.activemq.command.MessageDispatch;
import org.apache.activemq.command.NetworkBridgeFilter;
import org.apache.activemq.command.RemoveInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MalformedFramesTest {
    private static final AtomicInteger CONSTRUCTED = new AtomicInteger();

    private final Classic classic = new Classic(12);

    MalformedFramesTest() throws Exception {}

    /** Has the constructor that Classic's codec calls. */
    public static final class CountedException extends Exception {
        public CountedException(String message) {
            super(message);
            CONSTRUCTED.incrementAndGet();
        }
    }

    @Test
    void rejectsEveryTruncationAndTrailingBytes() throws Exception {
        for (byte[] frame : frames()) {
            for (int length = 0; length <= frame.length + 1; length++) {
                assertThat(accepts(Arrays.copyOf(frame, length))).isEqualTo(length == frame.length);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MAX_VALUE, Integer.MIN_VALUE, 16 << 20})
    void noLengthAtAnyPositionIsTrusted(int length) throws Exception {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (byte[] frame : frames()) {
            for (int at = 1; at <= frame.length - 4; at++) {
                long before = threads.getCurrentThreadAllocatedBytes();
                boolean accepted = accepts(
                        ByteBuffer.wrap(frame.clone()).putInt(at, length).array());
                assertThat(threads.getCurrentThreadAllocatedBytes() - before)
                        .as("type %d, byte %d, accepted: %s", frame[0], at, accepted)
                        .isLessThan(4 << 20);
            }
        }
    }

    @Test
    void constructsNoNamedClass() throws Exception {
        MessageAck ack = classic.fill(new MessageAck());
        ack.setPoisonCause(new CountedException("cause"));
        int before = CONSTRUCTED.get();

        assertThat(((Command.MessageAck) classic.send(ack)).poisonCause())
                .isEqualTo(new WireException(CountedException.class.getName(), "cause"));
        assertThat(classic.send(new ExceptionResponse(ack.getPoisonCause()))).isInstanceOf(Command.Unsupported.class);
        assertThat(CONSTRUCTED).hasValue(before);
    }

    @Test
    void readsNoCommandInsideAnother() throws Exception {
        ActiveMQMessage message = classic.fill(new ActiveMQMessage());
        message.setDataStructure(classic.fill(new ActiveMQMessage()));

        assertThat(((Command.Send) classic.send(message)).message().kind()).isEqualTo(WireMessage.Kind.ADVISORY);
        assertThatThrownBy(() -> classic.send(new RemoveInfo(new RemoveInfo())))
                .hasMessageContaining("object ID cannot have type 12");
    }

    @Test
    void namesUnsupportedCommands() throws Exception {
        ConsumerInfo bridge = classic.fill(new ConsumerInfo());
        bridge.setAdditionalPredicate(new NetworkBridgeFilter());

        for (BaseCommand command :
                List.of(bridge, new BrokerInfo(), new FlushCommand(), new ControlCommand(), new MessageDispatch())) {
            Command.Unsupported decoded = (Command.Unsupported) classic.send(classic.fill(command));
            assertThat(decoded.name()).startsWith(command.getClass().getSimpleName());
            assertThat(decoded.commandId()).isEqualTo(command.getCommandId());
            assertThat(isAllowedBeforeLogin(decoded)).isFalse();
        }
    }

    @Test
    void doesNotPrintPasswords() throws Exception {
        ConnectionInfo login = new ConnectionInfo(new ConnectionId("c"));
        login.setPassword("secret");

        assertThat(classic.send(login).toString()).doesNotContain("secret");
    }

    private List<byte[]> frames() throws Exception {
        List<byte[]> frames = new ArrayList<>();
        frames.add(classic.marshal(classic.format.getPreferedWireFormatInfo()));
        for (BaseCommand command : classic.commands()) {
            frames.add(classic.marshal(command));
        }
        return frames;
    }

    private static boolean accepts(byte[] frame) {
        try {
            Classic.CODEC.decode(ByteBuffer.wrap(frame));
            return true;
        } catch (MalformedFrameException e) {
            return false;
        }
    }

    private static boolean isAllowedBeforeLogin(Command command) {
        return command instanceof Command.WireFormatInfo
                || command instanceof Command.KeepAliveInfo
                || command instanceof Command.ShutdownInfo
                || command instanceof Command.ConnectionInfo
                || command instanceof Command.ConnectionControl;
    }
}
