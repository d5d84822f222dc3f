package io.corduroy.micro;

import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.message.ProviderHeaders;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.value.MessageIdentity;
import java.nio.ByteBuffer;
import java.util.Random;

/** The message that all benchmarks use: a kilobyte of text and three properties. */
final class Samples {

    static final String TEXT = "corduroy ".repeat(114).substring(0, 1_024);
    static final String REGION = "EU";
    static final int AMOUNT = 150;
    static final String KIND = "order.new";
    static final long NOW_MS = 1_700_000_000_000L;

    private Samples() {}

    /** An order in JSON: names of fields that repeat, and numbers that do not. */
    static String order(int seed, int length) {
        Random random = new Random(seed);
        StringBuilder json = new StringBuilder("{\"order\":")
                .append(random.nextInt(1_000_000_000))
                .append(",\"lines\":[");
        while (json.length() < length) {
            json.append("{\"article\":\"").append(Integer.toHexString(random.nextInt()));
            json.append("\",\"quantity\":").append(1 + random.nextInt(20));
            json.append(",\"price\":").append(random.nextInt(50_000) / 100.0);
            json.append(",\"currency\":\"EUR\"},");
        }
        return json.substring(0, length);
    }

    static ProviderHeaders headers() {
        return new ProviderHeaders(
                new MessageIdentity(1, 2, 3), new CorduroyQueue("orders"), true, 4, NOW_MS, 0, NOW_MS, 1, Origin.HERE);
    }

    static ByteBuffer encoded() {
        return MessageEncoder.encode(new MessageFields()
                .property("region", REGION)
                .property("amount", AMOUNT)
                .property("kind", KIND)
                .text(TEXT));
    }

    static ClientFrame.Send send(long producer, long sequence, int destination, ByteBuffer message) {
        return new ClientFrame.Send(
                1,
                producer,
                sequence,
                destination,
                0,
                true,
                false,
                4,
                NOW_MS,
                0,
                0,
                "",
                0,
                Origin.HERE,
                message,
                false);
    }
}
