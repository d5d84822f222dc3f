package io.corduroy.openwire.wire;

import io.corduroy.openwire.wire.Id.ConsumerId;
import io.corduroy.openwire.wire.Id.MessageId;
import io.corduroy.openwire.wire.Id.ProducerId;
import io.corduroy.openwire.wire.Id.XaTransactionId;
import io.corduroy.transport.codec.FrameOutput;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Encodes one command of the broker. */
@SuppressWarnings("EnumOrdinal") // the constants are in the order of their type numbers
record CommandWriter(FrameOutput out) {
    private static final byte[] ZEROS = new byte[32];
    private static final int MAX_FAILURE_CHARS = 8192;
    private static final ProducerId ADVISOR = new ProducerId("ID:corduroy-advisory", 0, 0);

    void write(Command command) {
        if (command instanceof Command.MessageDispatch dispatch) {
            dispatch(dispatch, null);
        } else if (command instanceof Command.Response response) {
            response(TypeNumbers.RESPONSE, response.correlationId());
        } else if (command instanceof Command.ProducerAck ack) {
            header(TypeNumbers.PRODUCER_ACK);
            producerId(ack.producerId());
            out.writeInt(ack.size());
        } else if (command instanceof Command.IntegerResponse response) {
            response(TypeNumbers.INTEGER_RESPONSE, response.correlationId());
            out.writeInt(response.result());
        } else if (command instanceof Command.ExceptionResponse response) {
            response(TypeNumbers.EXCEPTION_RESPONSE, response.correlationId());
            failure(response.failure());
        } else if (command instanceof Command.DataArrayResponse response) {
            response(TypeNumbers.DATA_ARRAY_RESPONSE, response.correlationId());
            flag(true);
            out.writeShort(response.ids().size());
            response.ids().forEach(this::xid);
        } else if (command instanceof Command.TemporaryAdvisory advisory) {
            advisory(advisory);
        } else if (command instanceof Command.KeepAliveInfo keepAlive) {
            out.writeByte(TypeNumbers.KEEP_ALIVE_INFO);
            out.writeInt(0);
            flag(keepAlive.echoRequired());
        } else if (command instanceof Command.ConnectionError error) {
            header(TypeNumbers.CONNECTION_ERROR);
            failure(error.failure());
            unset(1); // connection ID
        } else if (command instanceof Command.ConsumerControl control) {
            header(TypeNumbers.CONSUMER_CONTROL);
            destination(control.destination());
            flag(control.close());
            consumerId(control.consumerId());
            out.writeInt(control.prefetch());
            unset(3); // flush, start, stop
        } else if (command instanceof Command.BrokerInfo broker) {
            header(TypeNumbers.BROKER_INFO);
            structure(TypeNumbers.BROKER_ID);
            string(broker.brokerId());
            string(broker.brokerUrl());
            unset(1); // peers
            string(broker.brokerName());
            unset(5 + Long.BYTES + 2); // the flags, connection number and texts of networks and blobs
        } else if (command instanceof Command.WireFormatInfo info) {
            WireFormats.write(info, out);
        } else if (command instanceof Command.ShutdownInfo) {
            header(TypeNumbers.SHUTDOWN_INFO);
        } else {
            throw new IllegalStateException(
                    "a broker does not send " + command.getClass().getSimpleName());
        }
    }

    private void advisory(Command.TemporaryAdvisory advisory) {
        WireDestination topic = advisory.temporary().advisoryTopic();
        MessageId id = new MessageId(null, ADVISOR, advisory.sequence(), advisory.sequence());
        WireMessage message = new WireMessage(
                WireMessage.Kind.PLAIN,
                id,
                topic,
                null,
                null,
                0,
                null,
                false,
                0,
                0,
                null,
                0,
                "Advisory",
                null,
                null,
                false,
                0,
                null);
        dispatch(new Command.MessageDispatch(advisory.consumerId(), topic, message, false), advisory);
    }

    private void dispatch(Command.MessageDispatch dispatch, Command.@Nullable TemporaryAdvisory advisory) {
        header(TypeNumbers.MESSAGE_DISPATCH);
        consumerId(dispatch.consumerId());
        destination(dispatch.destination());
        WireMessage message = dispatch.message();
        flag(message != null);
        if (message != null) {
            message(message, advisory);
            flag(dispatch.firstOfGroup()); // the last field of the message
        }
        out.writeInt(message == null ? 0 : message.redeliveryCounter());
    }

    private void message(WireMessage message, Command.@Nullable TemporaryAdvisory advisory) {
        MessageId id = message.messageId();
        header(TypeNumbers.FIRST_MESSAGE + message.kind().ordinal());
        producerId(id.producerId());
        destination(message.destination());
        unset(1); // transaction
        destination(message.originalDestination());
        structure(TypeNumbers.MESSAGE_ID);
        string(id.textView());
        producerId(id.producerId());
        out.writeLong(id.producerSequenceId());
        out.writeLong(id.brokerSequenceId());
        unset(1); // original transaction
        string(message.groupId());
        out.writeInt(message.groupSequence());
        string(message.correlationId());
        flag(message.persistent());
        out.writeLong(message.expirationMs());
        out.writeByte(message.priority());
        destination(message.replyTo());
        out.writeLong(message.timestampMs());
        string(message.type());
        bytes(message.content());
        bytes(message.properties());
        flag(advisory != null);
        if (advisory != null) {
            header(TypeNumbers.DESTINATION_INFO);
            unset(1); // connection ID
            destination(advisory.temporary());
            flag(!advisory.add());
            unset(Long.BYTES + 1); // timeout, broker path
        }
        unset(1); // target consumer
        flag(message.compressed());
        out.writeInt(message.redeliveryCounter());
        unset(1 + Long.BYTES); // broker path, arrival
        string(message.userId());
        unset(3 + 2 * Long.BYTES); // fields of networks, broker in and out times
    }

    private void response(int type, int correlationId) {
        header(type);
        out.writeInt(correlationId);
    }

    private void header(int type) {
        out.writeByte(type);
        unset(Integer.BYTES + 1); // no command ID, since no response is required
    }

    private void consumerId(ConsumerId id) {
        structure(TypeNumbers.CONSUMER_ID);
        string(id.connectionId());
        out.writeLong(id.sessionId());
        out.writeLong(id.value());
    }

    private void producerId(ProducerId id) {
        structure(TypeNumbers.PRODUCER_ID);
        string(id.connectionId());
        out.writeLong(id.value());
        out.writeLong(id.sessionId());
    }

    private void xid(XaTransactionId id) {
        structure(TypeNumbers.XA_TRANSACTION_ID);
        out.writeInt(id.formatId());
        bytes(ByteBuffer.wrap(id.globalTransactionId()));
        bytes(ByteBuffer.wrap(id.branchQualifier()));
    }

    private void destination(@Nullable WireDestination destination) {
        flag(destination != null);
        if (destination != null) {
            out.writeByte(TypeNumbers.FIRST_DESTINATION + destination.kind().ordinal());
            string(destination.name());
        }
    }

    private void failure(WireException failure) {
        flag(true);
        string(failure.className());
        string(failure.message().substring(0, Math.min(failure.message().length(), MAX_FAILURE_CHARS)));
    }

    private void string(@Nullable String text) {
        flag(text != null);
        if (text != null) {
            Primitives.writeText(text, out);
        }
    }

    private void bytes(@Nullable ByteBuffer bytes) {
        flag(bytes != null);
        if (bytes != null) {
            out.writeInt(bytes.remaining());
            out.writePayload(bytes);
        }
    }

    private void structure(int type) {
        flag(true);
        out.writeByte(type);
    }

    private void flag(boolean value) {
        out.writeByte(value ? 1 : 0);
    }

    /** Writes fields that are null, false or 0. */
    private void unset(int lengthBytes) {
        out.writeBytes(ZEROS, 0, lengthBytes);
    }
}
