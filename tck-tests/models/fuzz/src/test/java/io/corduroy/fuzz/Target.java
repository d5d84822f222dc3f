package io.corduroy.fuzz;

import com.sun.management.ThreadMXBean;
import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.replication.wire.PeerCodec;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/** The fuzz targets. An input fails if it causes an undocumented exception or allocates out of proportion to its size. */
public enum Target {
    CLIENT_FRAME,
    SERVER_FRAME,
    PEER_FRAME,
    MESSAGE,
    SELECTOR,
    URL,
    IMPORT_FILE,
    KAFKA_REQUEST,
    KAFKA_BATCH,
    OPENWIRE,
    AMQP,
    STOMP,
    CORE_PACKET,
    CORE_FILTER,
    WEBSOCKET;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** Jazzer calls this before it times inputs. Loading and instrumenting a parser takes seconds. */
    public static void fuzzerInitialize() throws Exception {
        try (Stream<Path> corpus = Files.list(Path.of("corpus"))) {
            for (Path seed : corpus.filter(file -> file.getFileName().toString().startsWith("seed-"))
                    .toList()) {
                fuzzerTestOneInput(Files.readAllBytes(seed));
            }
        }
    }

    /** Jazzer's entry point. */
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        valueOf(System.getProperty("fuzz.target")).check(input);
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether the parser accepts the input. */
    boolean check(byte[] input) throws Exception {
        long allocated = 0;
        for (int attempt = 0; attempt < 2; attempt++) { // the first attempt may load classes
            long before = THREADS.getCurrentThreadAllocatedBytes();
            boolean accepted = parse(input);
            allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
            if (allocated <= (32L << 20) + 1024L * input.length) {
                return accepted;
            }
        }
        throw new AssertionError(input.length + " bytes of input allocated " + allocated + " bytes");
    }

    private boolean parse(byte[] input) throws Exception {
        return switch (this) {
            case CLIENT_FRAME -> Parsers.frame(ProtocolCodec.ofServer(Parsers.MAX_BYTES), input);
            case SERVER_FRAME -> Parsers.frame(ProtocolCodec.ofClient(Parsers.MAX_BYTES), input);
            case PEER_FRAME -> Parsers.frame(new PeerCodec(Parsers.MAX_BYTES), input);
            case MESSAGE -> Parsers.message(input);
            case SELECTOR -> Parsers.selector(new String(input, StandardCharsets.UTF_8));
            case URL -> Parsers.url(new String(input, StandardCharsets.UTF_8));
            case IMPORT_FILE -> Parsers.importFile(input);
            case KAFKA_REQUEST -> KafkaParsers.request(input);
            case KAFKA_BATCH -> KafkaParsers.batch(input);
            case OPENWIRE -> OpenWireParsers.frame(input);
            case AMQP -> AmqpParsers.input(input);
            case STOMP -> StompParsers.frames(input);
            case CORE_PACKET -> CoreParsers.packets(input);
            case CORE_FILTER -> CoreParsers.filter(new String(input, StandardCharsets.UTF_8));
            case WEBSOCKET -> WebSocketParsers.input(input);
        };
    }
}
