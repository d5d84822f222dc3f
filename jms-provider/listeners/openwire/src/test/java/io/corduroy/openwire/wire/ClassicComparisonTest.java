package io.corduroy.openwire.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import javax.transaction.xa.XAException;
import org.apache.activemq.TransactionContext;
import org.apache.activemq.advisory.AdvisorySupport;
import org.apache.activemq.command.ActiveMQBytesMessage;
import org.apache.activemq.command.ActiveMQMessage;
import org.apache.activemq.command.BaseCommand;
import org.apache.activemq.command.CommandTypes;
import org.apache.activemq.command.ConnectionInfo;
import org.apache.activemq.command.ConsumerInfo;
import org.apache.activemq.command.ExceptionResponse;
import org.apache.activemq.command.MessageAck;
import org.apache.activemq.command.MessageDispatch;
import org.apache.activemq.command.RemoveSubscriptionInfo;
import org.apache.activemq.command.TransactionInfo;
import org.apache.activemq.util.ByteSequence;
import org.apache.activemq.util.JMSExceptionSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the codec with Classic's on generated commands. {@code -Dseed} chooses other ones. */
@Tag("slow")
class ClassicComparisonTest {
    @ParameterizedTest
    @ValueSource(ints = {10, 11, 12})
    void decodesWhatClassicEncodes(int version) throws Exception {
        Classic classic = new Classic(version);
        for (int round = 0; round < 60; round++) {
            for (BaseCommand command : classic.commands()) {
                assertSame(classic.send(command), command, command.getClass().getSimpleName());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 11, 12})
    void classicDecodesWhatWeEncode(int version) throws Exception {
        Classic classic = new Classic(version);
        for (int round = 0; round < 60; round++) {
            Command.Send send = (Command.Send) classic.send(classic.fill(new ActiveMQBytesMessage()));
            WireDestination destination = send.message().destination();
            Id.ConsumerId consumer = new Id.ConsumerId(classic.text(true), classic.random.nextLong(), round);
            Id.XaTransactionId xid = new Id.XaTransactionId(round, classic.bytes(), classic.bytes());
            WireException failure = new WireException("java.lang.SecurityException", classic.text(true));
            int number = classic.random.nextInt();
            for (Command command : List.of(
                    new Command.Response(number),
                    new Command.IntegerResponse(number, round),
                    new Command.ExceptionResponse(number, failure),
                    new Command.DataArrayResponse(number, Collections.nCopies(round % 3, xid)),
                    new Command.ConnectionError(failure),
                    new Command.ProducerAck(send.producerId(), number),
                    new Command.KeepAliveInfo(number > 0),
                    new Command.ShutdownInfo(0, false),
                    new Command.ConsumerControl(0, false, consumer, destination, number > 0, round),
                    new Command.BrokerInfo("id", "url", classic.text(true)),
                    new Command.MessageDispatch(consumer, null, null, false),
                    new Command.MessageDispatch(consumer, destination, send.message(), false))) {
                assertSame(command, classic.receive(command), command.getClass().getSimpleName());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 11, 12})
    void exceptionsKeepTheirClassAndXaCode(int version) throws Exception {
        Classic classic = new Classic(version);

        assertThat(report(classic, new InvalidDestinationException("€".repeat(70_000)) {}))
                .isExactlyInstanceOf(InvalidDestinationException.class);
        assertThat(TransactionContext.toXAException(
                                JMSExceptionSupport.create(report(classic, new XAException(XAException.XAER_NOTA))))
                        .errorCode)
                .isEqualTo(XAException.XAER_NOTA);
    }

    @Test
    void negotiatesVersionHeartbeatsAndExceptionNames() throws Exception {
        assertThat(new Classic(12).negotiation).isEqualTo(new Negotiation(12, 20_000, 10_000, false, Long.MAX_VALUE));
        assertThat(negotiate(13, 900, "6.0.1")).isEqualTo(new Negotiation(12, 900, 100, true, Long.MAX_VALUE));
        assertThat(negotiate(10, 900, "5.15.16").failure(new JMSException("x")))
                .isEqualTo(new WireException("javax.jms.JMSException", "x"));
        assertThat(negotiate(12, 900, ""))
                .extracting(Negotiation::readIdleMs, Negotiation::writeIdleMs)
                .containsExactly(1000, 300);
        assertThat(negotiate(12, -1, ""))
                .extracting(Negotiation::readIdleMs, Negotiation::writeIdleMs)
                .containsExactly(0, 0);
        assertThatThrownBy(() -> new Classic(9)).hasMessageContaining("version 9 is not supported");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void announcesTemporaryDestinations(boolean add) throws Exception {
        WireDestination temporary = new WireDestination(WireDestination.Kind.TEMPORARY_TOPIC, "ID:a:1");

        MessageDispatch dispatch = (MessageDispatch) new Classic(12)
                .receive(new Command.TemporaryAdvisory(new Id.ConsumerId("c", -1, 1), temporary, add, 7));

        assertThat(dispatch.getDestination()).isEqualTo(AdvisorySupport.TEMP_TOPIC_ADVISORY_TOPIC);
        assertSame(
                new Command.DestinationInfo(0, false, temporary, add),
                dispatch.getMessage().getDataStructure(),
                "advisory");
        String watched = AdvisorySupport.TEMP_DESTINATION_COMPOSITE_ADVISORY_TOPIC.getPhysicalName();
        assertThat(new WireDestination(WireDestination.Kind.TOPIC, watched).isTemporariesAdvisory())
                .isTrue();
        assertThat(new WireDestination(WireDestination.Kind.TOPIC, watched + ",ActiveMQ.Advisory.Queue")
                        .isTemporariesAdvisory())
                .isFalse();
    }

    private static Negotiation negotiate(int version, long inactivityMs, String release) throws Exception {
        return Negotiation.of(
                Classic.OFFER, new Command.WireFormatInfo(version, inactivityMs, 100, 0, "ActiveMQ", release));
    }

    private static Throwable report(Classic classic, Exception e) throws IOException {
        return ((ExceptionResponse) classic.receive(new Command.ExceptionResponse(1, classic.negotiation.failure(e))))
                .getException();
    }

    /** Compares each component of our record with Classic's property of the same name. */
    private static void assertSame(@Nullable Object ours, @Nullable Object theirs, String path) throws Exception {
        if (ours instanceof Record && theirs != null) {
            for (RecordComponent component : ours.getClass().getRecordComponents()) {
                assertSame(
                        component.getAccessor().invoke(ours),
                        property(theirs, component.getName()),
                        path + "." + component.getName());
            }
        } else if (ours instanceof List<?> list && theirs instanceof Object[] array) {
            assertThat(list).hasSameSizeAs(array);
            for (int i = 0; i < array.length; i++) {
                assertSame(list.get(i), array[i], path);
            }
        } else if (ours instanceof Enum<?> constant) {
            assertThat(numberOf(constant)).as(path).isEqualTo(theirs);
        } else if (theirs instanceof ByteSequence bytes) {
            assertThat(ours).as(path).isEqualTo(ByteBuffer.wrap(bytes.data, bytes.offset, bytes.length));
        } else {
            assertThat(ours).as(path).isEqualTo(theirs instanceof Byte number ? (Object) number.intValue() : theirs);
        }
    }

    private static Object numberOf(Enum<?> constant) throws Exception {
        String name = constant.name();
        if (constant instanceof Command.MessageAck.Kind) {
            return MessageAck.class.getField(name + "_ACK_TYPE").get(null);
        }
        if (constant instanceof Command.TransactionInfo.Operation) {
            return TransactionInfo.class.getField(name).get(null);
        }
        String type = constant instanceof WireDestination.Kind
                ? name.replace("TEMPORARY", "TEMP")
                : (name + "_MESSAGE").replace("PLAIN_", "");
        return CommandTypes.class.getField("ACTIVEMQ_" + type).get(null);
    }

    private static @Nullable Object property(Object bean, String name) throws Exception {
        return switch (name) {
            case "kind" -> get(bean, bean instanceof MessageAck ? "ackType" : "dataStructureType");
            case "message" -> bean instanceof ActiveMQMessage ? bean : get(bean, name);
            case "name" -> get(bean, "physicalName");
            case "operation" -> get(bean, "type");
            case "add" -> get(bean, "addOperation");
            case "echoRequired" -> get(bean, "responseRequired");
            case "properties" -> get(bean, "marshalledProperties");
            case "failure" -> get(bean, "exception");
            case "ids" -> get(bean, "data");
            case "className" -> bean.getClass().getName();
            case "brokerId" -> String.valueOf(get(bean, name));
            case "subscriptionName" ->
                bean instanceof RemoveSubscriptionInfo ? Objects.toString(get(bean, name), "") : get(bean, name);
            case "userId" -> null; // a client cannot set these two
            case "redeliveryCounter" -> 0;
            case "firstOfGroup" -> false;
            case "network" ->
                (get(bean, "brokerPath") instanceof Object[] path && path.length > 0)
                        || (bean instanceof ConnectionInfo connection && connection.isBrokerMasterConnector())
                        || (bean instanceof ConsumerInfo consumer
                                && (consumer.isNetworkSubscription() || !consumer.isNetworkConsumersEmpty()));
            default -> get(bean, name.endsWith("Ms") ? name.substring(0, name.length() - 2) : name);
        };
    }

    private static @Nullable Object get(Object bean, String name) throws Exception {
        List<String> getters = List.of("get" + name.toLowerCase(Locale.ROOT), "is" + name.toLowerCase(Locale.ROOT));
        for (Method method : bean.getClass().getMethods()) {
            if (method.getParameterCount() == 0
                    && getters.contains(method.getName().toLowerCase(Locale.ROOT))) {
                return method.invoke(bean);
            }
        }
        throw new AssertionError(bean.getClass() + " has no " + name);
    }
}
