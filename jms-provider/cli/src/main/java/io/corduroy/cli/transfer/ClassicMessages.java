package io.corduroy.cli.transfer;

import static io.corduroy.cli.transfer.JmsBridge.call;
import static io.corduroy.cli.transfer.JmsBridge.get;

import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.SenderProperties;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Topic;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UTFDataFormatException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.InflaterInputStream;

/** Copies a message of ActiveMQ Classic's client. */
final class ClassicMessages {
    private ClassicMessages() {}

    static PortableMessage capture(Message message) throws JMSException, IOException {
        if (JmsBridge.unwrap(message).getClass().getSimpleName().equals("ActiveMQBlobMessage")) {
            throw new IOException(
                    "source message " + message.getJMSMessageID() + " is a BlobMessage; move it to another queue");
        }
        Map<String, String> properties = undecodedStrings(get(message, "getProperties"));
        Map<String, String> entries =
                message instanceof MapMessage ? undecodedStrings(get(message, "getContentMap")) : Map.of();
        PortableMessage copy = MessageCapture.withoutBinaryBody(message);
        copy.properties.putAll(properties);
        copy.map.putAll(entries);
        if (call(message, "getGroupID") instanceof String group) {
            copy.properties.put("JMSXGroupID", group);
        }
        if (get(message, "getGroupSequence") instanceof Integer sequence && sequence != 0) {
            copy.properties.put("JMSXGroupSeq", sequence);
        }
        if (call(message, "getUserID") instanceof String user) {
            copy.properties.putIfAbsent(SenderProperties.USER_ID, user);
        }
        if (copy.bodyType == BodyType.NONE
                && call(message, "getContent") != null
                && (int) get(get(message, "getContent"), "getLength") > 0) {
            throw copy.cannotConvert("it has a body, but none of the types of JMS");
        }
        Object original = call(message, "getOriginalDestination");
        if (original != null && !(boolean) get(original, "isComposite")) {
            copy.setOriginalDestination(
                    (boolean) get(original, "isQueue"),
                    get(original, "getPhysicalName").toString());
        }
        if (message.getJMSDestination() instanceof Topic topic) {
            copy.topic = topic.getTopicName();
        }
        if (message instanceof BytesMessage bytes) {
            byte[] buffer = new byte[(int) Math.min(1 << 16, bytes.getBodyLength() + 1)];
            for (int length = bytes.readBytes(buffer); length > 0; length = bytes.readBytes(buffer)) {
                copy.bytes.write(buffer, 0, length);
            }
        } else if (message instanceof ObjectMessage) {
            copySerializedObject(message, copy.bytes);
        }
        return copy;
    }

    /** The client writes these strings in modified UTF-8 but reads them as UTF-8, which corrupts emoji and NUL. */
    private static Map<String, String> undecodedStrings(Object values) throws JMSException, IOException {
        Map<String, String> strings = new LinkedHashMap<>();
        for (var entry : ((Map<?, ?>) values).entrySet()) {
            Object value = entry.getValue();
            if (value != null && value.getClass().getSimpleName().equals("UTF8Buffer")) {
                strings.put(entry.getKey().toString(), decode((byte[]) get(value, "toByteArray")));
            }
        }
        return strings;
    }

    private static String decode(byte[] bytes) throws IOException {
        byte[] prefixed = new byte[bytes.length + 2];
        ByteBuffer.wrap(prefixed).putShort((short) bytes.length).put(bytes);
        try {
            return new DataInputStream(new ByteArrayInputStream(prefixed)).readUTF();
        } catch (UTFDataFormatException e) {
            return new String(bytes, StandardCharsets.UTF_8); // written by a client in another language
        }
    }

    private static void copySerializedObject(Message message, OutputStream out) throws JMSException, IOException {
        Object content = call(message, "getContent");
        if (content == null) {
            return;
        }
        InputStream stored = new ByteArrayInputStream(
                (byte[]) get(content, "getData"), (int) get(content, "getOffset"), (int) get(content, "getLength"));
        try (InputStream in = (boolean) get(message, "isCompressed") ? new InflaterInputStream(stored) : stored) {
            in.transferTo(out);
        }
    }
}
