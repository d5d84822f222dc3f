package io.corduroy.artemis.wire;

import io.corduroy.protocol.value.BranchId;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the server sends: responses, and packets that no request awaits. */
public sealed interface CoreResponse {
    /** The version that this server reports. Clients then use no later packet layouts. */
    int VERSION = 132;

    /** The version of Artemis 2.7, the oldest supported client. */
    int OLDEST_VERSION = 130;

    /** The refusal of an older client. */
    String TOO_OLD = "clients before Artemis 2.7 are not supported; upgrade the client";

    /** Writes the header, which has the packet's type, and then the fields. */
    void write(WireOutput out, long channel);

    /** About the size of its large fields, which saves growing the buffer. */
    default int payloadBytes() {
        return 0;
    }

    /** A response with its channel. */
    record Packet(long channel, CoreResponse response) {
        private static final int HEAD_BYTES = 256;

        /** The whole packet. Its size is what a delivery costs of a consumer's credit. */
        public ByteBuffer encode() {
            int payloadBytes = response.payloadBytes();
            WireOutput out = new WireOutput(payloadBytes == 0 ? HEAD_BYTES / 8 : payloadBytes + HEAD_BYTES);
            response.write(out, channel);
            return out.toBuffer().putInt(0, out.size() - Integer.BYTES);
        }
    }

    /** A heartbeat. */
    record Ping(long timeToLiveMs) implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(10, channel).writeLong(timeToLiveMs);
        }
    }

    /** The client closes a consumer whose queue is gone. */
    record ConsumerEnded(long consumer) implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(12, channel).writeLong(consumer);
        }
    }

    /**
     * Precedes the end of the socket. Without it, a client that is just closing would wait for {@code callTimeout}. It names no
     * node, which the client would drop from its topology.
     */
    record Disconnect() implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(11, channel).writeNullableText("none");
        }
    }

    /** Fails the request with this correlation, and also any call that waits on the channel. */
    record Refused(int code, String text, long correlation) implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(20, channel)
                    .writeInt(code)
                    .writeNullableString(text)
                    .writeLong(correlation);
        }
    }

    /** A request has succeeded. */
    record Done(long correlation) implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(21, channel).writeLong(correlation);
        }
    }

    /** The client forgets its packets through this one, counted from 0, and reports their sends as successful. */
    record Confirmed(int lastPacket) implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(22, channel).writeInt(lastPacket);
        }
    }

    /** The session's channel is open. */
    record SessionCreated() implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(31, channel).writeInt(VERSION);
        }
    }

    /** The client has to create its session again. */
    record NotReattached() implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(33, channel).writeInt(-1).writeBoolean(false);
        }
    }

    /** The client may continue on this node. */
    record FailoverAllowed() implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(-5, channel).writeBoolean(true);
        }
    }

    /** Where a client reaches a node. */
    record Connector(String name, String host, int port, boolean tls) {
        private static final String FACTORY =
                "org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnectorFactory";
        private static final int STRING = 3;

        void write(WireOutput out) {
            out.writeString(name).writeString(FACTORY).writeInt(tls ? 3 : 2);
            out.writeString("host").writeByte(STRING).writeString(host);
            out.writeString("port").writeByte(STRING).writeString(Integer.toString(port));
            if (tls) {
                out.writeString("sslEnabled").writeByte(STRING).writeString("true");
            }
        }
    }

    /**
     * An entry of the topology. A client replaces one of the same ID only by a higher event number.
     *
     * @param primary null for the address that the client has dialed
     */
    record Member(
            String id,
            long event,
            @Nullable Connector primary,
            @Nullable Connector backup,
            int clientVersion) implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(clientVersion > OLDEST_VERSION ? -17 : 122, channel)
                    .writeBoolean(false)
                    .writeString(id)
                    .writeLong(event);
            write(out, primary);
            write(out, backup);
            out.writeBoolean(true).writeNullableString(null).writeNullableString(null);
            if (clientVersion > OLDEST_VERSION) {
                out.writeInt(VERSION);
            }
        }

        private static void write(WireOutput out, @Nullable Connector connector) {
            out.writeBoolean(connector != null);
            if (connector != null) {
                connector.write(out);
            }
        }
    }

    /** It always offers automatic creation, which fails later if it is not allowed. */
    record AddressInfo(boolean exists, List<String> queues) implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(-15, channel).writeBoolean(exists).writeInt(queues.size());
            queues.forEach(out::writeText);
            out.writeBoolean(true).writeBoolean(true).writeBoolean(false).writeInt(-1);
            out.writeBoolean(true).writeBoolean(false).writeBoolean(true).writeBoolean(false); // exclusive, last value
        }
    }

    /**
     * Describes a queue or subscription. After a reconnect, a consumer's client creates it again from these fields, if it is
     * automatic or not durable.
     *
     * @param address empty if it does not exist
     */
    record QueueInfo(
            String queue,
            String address,
            String filter,
            RoutingKind routing,
            boolean durable,
            boolean temporary,
            boolean automatic,
            boolean exclusive,
            long consumers,
            long messages)
            implements CoreResponse {
        /** The response for an unknown name. */
        public static QueueInfo missing(String queue) {
            return new QueueInfo(queue, "", "", RoutingKind.MULTICAST, false, false, false, false, 0, 0);
        }

        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(-14, channel)
                    .writeBoolean(!address.isEmpty())
                    .writeBoolean(durable)
                    .writeBoolean(temporary);
            out.writeInt((int) consumers).writeLong(messages);
            out.writeNullableText(filter.isEmpty() ? null : filter);
            out.writeNullableText(address.isEmpty() ? null : address).writeNullableText(queue);
            out.writeBoolean(true)
                    .writeBoolean(automatic)
                    .writeBoolean(false)
                    .writeByte(routing.code())
                    .writeInt(-1);
            out.writeBoolean(true).writeBoolean(exclusive).writeBoolean(true).writeBoolean(false); // and last value
        }
    }

    /** A whole message. */
    record Deliver(long consumer, int deliveryCount, CoreWireMessage message) implements CoreResponse {
        private static final int USUAL_PROPERTY_BYTES = 64;

        @Override
        public int payloadBytes() {
            return message.body().remaining()
                    + USUAL_PROPERTY_BYTES * message.properties().size()
                    + 1;
        }

        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(75, channel);
            message.write(out).writeLong(consumer).writeInt(deliveryCount);
        }
    }

    /** A message without its body, which follows in chunks. */
    record DeliverLarge(long consumer, int deliveryCount, CoreWireMessage message) implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(76, channel);
            message.writeHead(out.writeLong(consumer)
                    .writeInt(deliveryCount)
                    .writeLong(message.body().remaining()));
        }
    }

    /** A part of a large body. */
    record DeliverChunk(long consumer, ByteBuffer bytes, boolean last) implements CoreResponse {
        @Override
        public int payloadBytes() {
            return bytes.remaining();
        }

        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(77, channel).writeSized(bytes).writeBoolean(!last).writeLong(consumer);
        }
    }

    /** Grants credit to send to an address. If that is full, the client's next send throws. */
    record ProducerCredit(int bytes, String address, boolean full) implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(full ? 82 : 80, channel).writeInt(bytes).writeText(address);
        }
    }

    /** The outcome of an XA call, with its X/Open code. */
    record XaDone(boolean error, int code, String text) implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(55, channel).writeBoolean(error).writeInt(code).writeNullableString(text);
        }
    }

    /** The branches that are in doubt. */
    record XaBranches(List<BranchId> branches) implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(62, channel).writeInt(branches.size());
            for (BranchId each : branches) {
                out.writeInt(each.formatId());
                out.writeSized(ByteBuffer.wrap(each.qualifier())).writeSized(ByteBuffer.wrap(each.globalTransaction()));
            }
        }
    }

    /** The timeout was accepted. */
    record XaTimeoutSet() implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(64, channel).writeBoolean(true);
        }
    }

    /** The session's timeout. */
    record XaTimeout(int seconds) implements CoreResponse {
        @Override
        public void write(WireOutput out, long channel) {
            out.beginPacket(66, channel).writeInt(seconds);
        }
    }
}
