package io.corduroy.client.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.compression.BodyCompression;
import io.corduroy.client.config.JmsxProperties;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.frame.ServerFrame.Welcome;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.value.ProtocolVersion;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotWriteableException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jakarta Messaging 3.1, 3.5.1, 3.5.6 to 3.5.11: names of properties, and what may be done with which. */
@NullUnmarked // hands over null, and takes for granted what has to be there
class PropertyNamesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a",
                "_a1",
                "$",
                "größe",
                "JMSXGroupID",
                "JMS_OTHER_x",
                "JMS_",
                "JMSCONTEXT",
                "jmsx",
                "notes",
                "in",
                "JMSXFuture",
                "JMSType",
                "𝒳"
            })
    void identifiersAreTaken(String name) throws JMSException {
        CorduroyMessage message = new CorduroyMessage();
        message.setStringProperty(name, "x");

        assertThat(message.getStringProperty(name)).isEqualTo("x");
        assertThat(Deliveries.deliver(message).getStringProperty(name)).isEqualTo("x");
    }

    @ParameterizedTest
    @NullAndEmptySource
    void nullAndEmptyNamesAreIllegalArguments(String name) {
        assertThatThrownBy(() -> new CorduroyMessage().setIntProperty(name, 1))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @NullAndEmptySource
    void nullAndEmptyNamesAreNotThereToBeRead(String name) throws JMSException {
        CorduroyMessage received = Deliveries.deliver(new CorduroyMessage());

        assertThat(new CorduroyMessage().getObjectProperty(name)).isNull();
        assertThat(received.getObjectProperty(name)).isNull();
        assertThat(received.propertyExists(name)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1a",
                "a-b",
                "a.b",
                " a",
                "a b",
                "NULL",
                "TRUE",
                "FALSE",
                "NOT",
                "AND",
                "OR",
                "BETWEEN",
                "LIKE",
                "IN",
                "IS",
                "ESCAPE",
                "JMSReplyTo",
                "JMS_CORDUROY_Foo"
            })
    void namesThatAreNoIdentifiersOrNotTheClientsAreRefused(String name) {
        assertThatThrownBy(() -> new CorduroyMessage().setObjectProperty(name, 1))
                .isInstanceOf(JMSException.class)
                .hasMessageStartingWith("property \"" + name + "\" cannot be set: its name ");
    }

    @ParameterizedTest
    @CsvSource({"r, QUEUE", "queue://r, QUEUE", "topic://r, TOPIC", "temp-queue://r, TEMPORARY_QUEUE"})
    void whereItIsAllowedThePropertyJmsReplyToSetsTheHeader(String text, DestinationName.Kind kind)
            throws JMSException {
        CorduroyMessage request = new CorduroyMessage();
        request.setStrictPropertyNames(false);

        request.setStringProperty("JMSReplyTo", text);

        assertThat(request.getJMSReplyTo()).isEqualTo(CorduroyDestination.of(new DestinationName(kind, "r")));
        assertThat(request.getStringProperty("JMSReplyTo")).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "queue://", "other://r"})
    void aJmsReplyToThatNamesNoDestinationIsAPlainProperty(String text) throws JMSException {
        CorduroyMessage request = new CorduroyMessage();
        request.setStrictPropertyNames(false);

        request.setStringProperty("JMSReplyTo", text);

        assertThat(request.getJMSReplyTo()).isNull();
        assertThat(request.getStringProperty("JMSReplyTo")).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"JMSXDeliveryCount", "JMSXProducerTXID"})
    void aValueForAPropertyOfTheProviderIsNotSent(String name) throws JMSException {
        CorduroyMessage message = new CorduroyMessage();

        message.setObjectProperty(name, 7);

        assertThat(message.encode()).isEqualTo(new CorduroyMessage().encode());
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void anAnonymousSendersUserIdIsSentOnlyWhereEveryNodeAcceptsIt(boolean required, boolean sent) throws JMSException {
        JmsxProperties.Sender sender = JmsxProperties.Sender.of(new Welcome(
                ProtocolVersion.NEWEST,
                1,
                new MetadataImage(1, List.of()),
                1 << 20,
                1_000,
                100,
                100,
                0,
                "",
                required,
                0,
                1_024,
                false));
        CorduroyMessage message = new CorduroyMessage();
        message.setStringProperty("JMSXUserID", "clerk");

        EncodedMessage encoded = EncodedMessage.of(message.encode(Map.of(), sender.verified(), BodyCompression.NONE));

        assertThat(encoded.hasProperty("JMSXUserID")).isEqualTo(sent);
        assertThat(sender.required()).isFalse();
    }

    @Test
    void anIgnoredVendorPropertyDrawsOneWarning() {
        List<String> warned = new ArrayList<>();
        VendorProperties properties = new VendorProperties(warned::add);

        List.of("_AMQ_LVQ_NAME", "tenant", "_AMQ_DUPL_ID", "_AMQ_LVQ_NAME", "_AMQ_GROUP_ID")
                .forEach(properties::onSet);

        assertThat(warned).map(text -> text.split(" ", -1)[1]).containsExactly("_AMQ_LVQ_NAME");
        for (int i = 0; i < 1_000; i++) {
            properties.onSet("_AMQ_" + i);
        }
        assertThat(warned).hasSize(VendorProperties.MAX_WARNINGS);
    }

    @Test
    void groupIsSetByTheClientWithTheTypesOfTable3_3() throws JMSException {
        CorduroyMessage sent = new CorduroyMessage();
        sent.setStringProperty("JMSXGroupID", "g");
        sent.setIntProperty("JMSXGroupSeq", 3);
        CorduroyMessage received = Deliveries.deliver(sent);

        assertThat(sent.groupId()).isEqualTo("g");
        assertThat(received.groupId()).isEqualTo("g");
        assertThat(received.getStringProperty("JMSXGroupID")).isEqualTo("g");
        assertThat(received.getObjectProperty("JMSXGroupSeq")).isEqualTo(3);
        assertThat(received.propertyExists("JMSXGroupSeq")).isTrue();
        assertThat(new CorduroyMessage().getIntProperty("JMSXGroupSeq")).isZero();
        assertThatThrownBy(() -> sent.setLongProperty("JMSXGroupSeq", Long.MAX_VALUE))
                .isInstanceOf(MessageFormatException.class);
        assertThat(new CorduroyMessage().groupId()).isEmpty();
    }

    @Test
    void deliveryCountIsThereForConsumersOnly() throws JMSException {
        CorduroyMessage sent = new CorduroyMessage();
        sent.setProviderHeaders(Deliveries.headers(0));
        CorduroyMessage received = Deliveries.deliver(sent);

        assertThat(sent.propertyExists("JMSXDeliveryCount")).isFalse();
        assertThat(received.getIntProperty("JMSXDeliveryCount")).isEqualTo(1);
        assertThat(received.getJMSRedelivered()).isFalse();
        assertThat(Collections.list(received.getPropertyNames())).containsExactly("JMSXDeliveryCount");

        received.setProviderHeaders(Deliveries.headers(3));
        assertThat(received.getIntProperty("JMSXDeliveryCount")).isEqualTo(3);
        assertThat(received.getJMSRedelivered()).isTrue();
    }

    @Test
    void iterationNamesPropertiesAndNoHeaders() throws JMSException {
        CorduroyMessage sent = new CorduroyMessage();
        sent.setJMSType("t");
        sent.setIntProperty("b", 1);
        sent.setStringProperty("a", null);
        sent.setStringProperty("JMSXGroupID", "g");
        sent.setIntProperty("JMSXGroupSeq", 3);

        assertThat(Collections.list(sent.getPropertyNames())).containsExactly("b", "a", "JMSXGroupID", "JMSXGroupSeq");
        assertThat(Collections.list(Deliveries.deliver(sent).getPropertyNames()))
                .containsExactlyInAnyOrder("b", "a", "JMSXGroupID", "JMSXGroupSeq", "JMSXDeliveryCount");
    }

    @Test
    void propertiesOfAReceivedMessageAreReadOnlyUntilCleared() throws JMSException {
        CorduroyTextMessage sent = new CorduroyTextMessage("body");
        sent.setIntProperty("a", 1);
        CorduroyTextMessage received = Deliveries.deliver(sent);

        assertThatThrownBy(() -> received.setIntProperty("a", 2)).isInstanceOf(MessageNotWriteableException.class);
        assertThat(received.getIntProperty("a")).isEqualTo(1);

        received.clearProperties();

        assertThat(received.propertyExists("a")).isFalse();
        assertThat(received.getPropertyNames().hasMoreElements()).isFalse();
        assertThat(received.getText()).isEqualTo("body");
        received.setIntProperty("b", 2);
        assertThat(received.getIntProperty("b")).isEqualTo(2);
        assertThatThrownBy(() -> received.setText("x")).isInstanceOf(MessageNotWriteableException.class);
    }
}
