package io.corduroy.cli.protocols;

import static io.corduroy.cli.protocols.Endpoint.put;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.AmqpClient;
import io.corduroy.harness.AmqpClient.Delivery;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.ApplicationProperties;
import org.apache.qpid.protonj2.types.messaging.Data;
import org.apache.qpid.protonj2.types.messaging.Header;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.apache.qpid.protonj2.types.messaging.Source;

/** Knows nothing of the JMS mapping, like the clients of other languages. */
final class AmqpEndpoint implements Endpoint.WithQueues {
    private static final int ANONYMOUS = 0;
    private static final int SUBSCRIBER = 1;
    private static final int REPLIES = 2;

    private final AmqpClient client;
    private final String replies;
    private int lastHandle = REPLIES;

    AmqpEndpoint(int port) throws IOException {
        client = new AmqpClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)).logIn();
        client.attach(AmqpClient.sender(ANONYMOUS, ""));
        client.attach(AmqpClient.receiver(SUBSCRIBER, "topic://" + STREAM));
        replies = client.attach(AmqpClient.receiver(REPLIES, "").setSource(new Source().setDynamic(true)))
                .getSource()
                .getAddress();
    }

    @Override
    public String column() {
        return "AMQP";
    }

    @Override
    public void publish(Map<String, String> fields) throws IOException {
        Map<String, String> rest = new HashMap<>(fields);
        Properties properties = new Properties()
                .setTo("topic://" + STREAM)
                .setCorrelationId(rest.remove("correlation-id"))
                .setReplyTo(rest.remove("reply-to"))
                .setSubject(rest.remove("subject"))
                .setGroupId(rest.remove("group-id"));
        String data = rest.remove("data");
        String value = rest.remove("amqp-value");
        Map<String, Object> application = new HashMap<>();
        rest.forEach((name, text) -> application.put(name, Endpoint.parse(text)));
        send(
                properties,
                new ApplicationProperties(application),
                data != null
                        ? new Data(data.getBytes(UTF_8))
                        : value != null ? new AmqpValue<>(Endpoint.parse(value)) : new byte[0]);
    }

    @Override
    public Map<String, String> next() throws IOException {
        Delivery message = take(SUBSCRIBER);
        Properties properties = message.section(Properties.class).orElseThrow();
        Map<String, String> fields = new HashMap<>();
        put(fields, "correlation-id", properties.getCorrelationId());
        put(fields, "reply-to", properties.getReplyTo());
        put(fields, "subject", properties.getSubject());
        put(fields, "group-id", properties.getGroupId());
        message.section(AmqpValue.class).ifPresent(body -> put(fields, "amqp-value", body.getValue()));
        message.section(Data.class).ifPresent(body -> put(fields, "data", new String(body.getValue(), UTF_8)));
        message.section(ApplicationProperties.class)
                .ifPresent(all -> all.getValue().forEach((name, value) -> put(fields, name, value)));
        return fields;
    }

    @Override
    public Object request(String queue) throws IOException {
        UUID id = UUID.randomUUID();
        send(new Properties().setTo(queue).setMessageId(id).setReplyTo(replies), new AmqpValue<>("ping"));
        return id;
    }

    @Override
    public void serve(String queue) throws IOException {
        Properties request = take(queue).section(Properties.class).orElseThrow();
        Object id = Objects.requireNonNullElse(request.getCorrelationId(), request.getMessageId());
        send(new Properties().setTo(request.getReplyTo()).setCorrelationId(id), new AmqpValue<>("pong"));
    }

    @Override
    public List<Object> reply() throws IOException {
        Delivery reply = take(REPLIES);
        return List.of(
                reply.show(), reply.section(Properties.class).orElseThrow().getCorrelationId());
    }

    void send(Object... sections) throws IOException {
        byte[] message = AmqpClient.encode(new Header().setDurable(true), AmqpClient.encode(sections));
        assertThat(client.ask(client.transfer(ANONYMOUS), message)).isInstanceOf(Accepted.class);
    }

    Delivery take(String queue) throws IOException {
        client.attach(AmqpClient.receiver(++lastHandle, queue));
        return take(lastHandle);
    }

    private Delivery take(int handle) throws IOException {
        client.send(client.flow(handle, 1));
        Delivery delivery = client.receive();
        client.send(AmqpClient.settled(delivery, Accepted.getInstance()));
        return delivery;
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
