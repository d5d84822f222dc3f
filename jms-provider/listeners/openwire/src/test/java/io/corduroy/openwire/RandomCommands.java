package io.corduroy.openwire;

import io.corduroy.harness.OpenWireClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.activemq.command.ActiveMQDestination;
import org.apache.activemq.command.ActiveMQMessage;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ActiveMQTempQueue;
import org.apache.activemq.command.ActiveMQTempTopic;
import org.apache.activemq.command.ActiveMQTopic;
import org.apache.activemq.command.Command;
import org.apache.activemq.command.ConsumerControl;
import org.apache.activemq.command.ConsumerId;
import org.apache.activemq.command.ConsumerInfo;
import org.apache.activemq.command.DestinationInfo;
import org.apache.activemq.command.LocalTransactionId;
import org.apache.activemq.command.MessageAck;
import org.apache.activemq.command.MessageDispatch;
import org.apache.activemq.command.MessagePull;
import org.apache.activemq.command.RemoveInfo;
import org.apache.activemq.command.RemoveSubscriptionInfo;
import org.apache.activemq.command.SessionId;
import org.apache.activemq.command.TransactionId;
import org.apache.activemq.command.TransactionInfo;

/** Well-formed commands in any order. They draw from few IDs and from real dispatches, so that many refer to something. */
final class RandomCommands {
    private final Random random;
    private final OpenWireClient client;
    private final List<ActiveMQDestination> destinations;
    private final List<MessageDispatch> dispatches = new ArrayList<>();

    RandomCommands(long seed, OpenWireClient client) {
        this.random = new Random(seed);
        this.client = client;
        ActiveMQQueue queue = new ActiveMQQueue("q" + seed);
        String topic = "VirtualTopic.t" + seed;
        destinations = List.of(
                queue,
                queue,
                queue,
                new ActiveMQTopic(topic),
                new ActiveMQTopic("*.t" + seed),
                new ActiveMQQueue("Consumer.A." + topic),
                new ActiveMQQueue("q" + seed + ",topic://" + topic),
                new ActiveMQTempQueue(client.id(), 1),
                new ActiveMQTempTopic(client.id(), 2));
    }

    Command next() throws Exception {
        client.take(MessageDispatch.class).stream()
                .filter(each -> each.getMessage() != null)
                .forEach(each -> dispatches.add(0, each));
        Command command = switch (random.nextInt(20)) {
            case 0, 1 -> consumer();
            case 2 -> client.producer(random.nextInt(2));
            case 3 -> new DestinationInfo(client.id(), (byte) random.nextInt(2), any(destinations));
            case 4 -> removal();
            case 5, 6 -> flow();
            case 7, 8 -> client.step(transaction(), TransactionInfo.BEGIN);
            case 9, 10, 11 -> client.step(transaction(), random.nextInt(8));
            case 12, 13, 14, 15 -> dispatches.isEmpty() ? client.login() : acknowledgment();
            default -> message();
        };
        command.setResponseRequired(random.nextBoolean());
        return command;
    }

    private Command consumer() {
        ConsumerInfo info = client.consumer(any(destinations), prefetch());
        info.setConsumerId(consumerId());
        info.setBrowser(rarely());
        info.setExclusive(rarely());
        info.setNoLocal(rarely());
        info.setSubscriptionName(random.nextBoolean() ? "s" : null);
        info.setSelector(rarely() ? any(List.of("JMSPriority > 4", "((", "a = '\uD800'")) : null);
        return info;
    }

    private Command removal() {
        RemoveSubscriptionInfo subscription = new RemoveSubscriptionInfo();
        subscription.setConnectionId(client.id());
        subscription.setSubscriptionName(any(List.of("s", "")));
        RemoveInfo remove = new RemoveInfo(
                rarely()
                        ? new SessionId(client.id(), 1)
                        : rarely() ? client.producer(0).getProducerId() : consumerId());
        remove.setLastDeliveredSequenceId(number());
        return rarely() ? subscription : remove;
    }

    private Command flow() {
        ConsumerControl control = new ConsumerControl();
        control.setConsumerId(consumerId());
        control.setPrefetch(prefetch());
        MessagePull pull = new MessagePull();
        pull.setConsumerId(consumerId());
        pull.setTimeout(number());
        return random.nextBoolean() ? control : pull;
    }

    private Command acknowledgment() {
        List<MessageDispatch> recent = dispatches.subList(0, Math.min(5, dispatches.size()));
        MessageAck ack = new MessageAck(
                any(recent),
                random.nextBoolean() ? MessageAck.STANDARD_ACK_TYPE : (byte) random.nextInt(7),
                random.nextInt(3));
        ack.setFirstMessageId(rarely() ? any(recent).getMessage().getMessageId() : null);
        ack.setTransactionId(random.nextBoolean() ? transaction() : null);
        return ack;
    }

    private Command message() throws Exception {
        ActiveMQMessage message =
                client.message(any(destinations), random.nextInt(60) == 0 ? 1_200_000 : 20_000 * random.nextInt(2));
        message.setTransactionId(random.nextInt(3) == 0 ? transaction() : null);
        message.setPersistent(random.nextBoolean());
        message.setPriority((byte) random.nextInt(10));
        message.setTimestamp(rarely() ? number() : 0);
        message.setExpiration(rarely() ? number() : 0);
        message.setGroupID(rarely() ? "g" : null);
        message.setGroupSequence(rarely() ? -1 : 0);
        message.setReplyTo(any(destinations));
        if (rarely()) {
            message.setProperty("AMQ_SCHEDULED_DELAY", number());
        }
        if (rarely()) {
            message.compress();
        }
        return message;
    }

    private TransactionId transaction() {
        return random.nextBoolean() ? new LocalTransactionId(client.id(), 1) : client.branch(random.nextInt(2));
    }

    private ConsumerId consumerId() {
        return new ConsumerId(new SessionId(client.id(), 1), random.nextInt(4));
    }

    private int prefetch() {
        return any(List.of(-1, 0, 0, 1, 10, Integer.MAX_VALUE));
    }

    private long number() {
        return any(List.of(Long.MIN_VALUE, -2L, -1L, 0L, 1L, Long.MAX_VALUE));
    }

    private boolean rarely() {
        return random.nextInt(6) == 0;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
