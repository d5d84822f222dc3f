package io.corduroy.fuzz;

import io.corduroy.client.compression.Algorithm;
import io.corduroy.client.compression.BodyCompression;
import io.corduroy.client.message.CorduroyBytesMessage;
import io.corduroy.client.message.CorduroyObjectMessage;
import io.corduroy.client.message.ObjectAllowList;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The inputs in {@code seeds/TARGET}: a .hex file is decoded, a .lines file has one input per line, others are raw. */
final class Seeds {
    private Seeds() {}

    static List<byte[]> of(Target target) throws IOException, JMSException {
        List<byte[]> seeds = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("target/test-classes/seeds", target.label()))) {
            for (Path file : files.sorted().toList()) {
                if (file.toString().endsWith(".hex")) {
                    seeds.add(HexFormat.of().parseHex(Files.readString(file).replaceAll("#.*|\\s", "")));
                } else if (file.toString().endsWith(".lines")) {
                    Files.readAllLines(file).forEach(line -> seeds.add(line.getBytes(StandardCharsets.UTF_8)));
                } else {
                    seeds.add(Files.readAllBytes(file));
                }
            }
        }
        if (target == Target.MESSAGE) {
            addMessages(seeds);
        } else if (target == Target.KAFKA_REQUEST) {
            KafkaParsers.requestSeeds().forEach(seed -> seeds.add(array(seed)));
        } else if (target == Target.KAFKA_BATCH) {
            KafkaParsers.batchSeeds().forEach(seed -> seeds.add(array(seed)));
        } else if (target == Target.AMQP) {
            AmqpParsers.seeds().forEach(seed -> seeds.add(array(seed)));
        } else if (target == Target.CORE_PACKET) {
            seeds.addAll(CoreParsers.seeds());
        } else if (target == Target.OPENWIRE) {
            OpenWireParsers.seeds().forEach(seed -> seeds.add(array(seed)));
        }
        return seeds;
    }

    /** Serialized collections and compressed bodies, which mutation alone would hardly reach. */
    private static void addMessages(List<byte[]> seeds) throws JMSException {
        CorduroyObjectMessage object = new CorduroyObjectMessage(ObjectAllowList.defaults());
        object.setObject(new ArrayList<>(List.of(new int[40], new LinkedHashMap<>(Map.of("a", 1L)))));
        CorduroyBytesMessage bytes = new CorduroyBytesMessage();
        bytes.writeUTF("abc".repeat(100));
        seeds.add(array(object.encode()));
        for (Algorithm algorithm : Algorithm.values()) {
            seeds.add(array(object.encode(Map.of(), new BodyCompression(algorithm, 1))));
            seeds.add(array(bytes.encode(Map.of(), new BodyCompression(algorithm, 1))));
        }
    }

    private static byte[] array(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }
}
