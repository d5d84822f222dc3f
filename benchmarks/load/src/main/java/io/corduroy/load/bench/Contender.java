package io.corduroy.load.bench;

import io.corduroy.load.bare.BareServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A broker and a client with a name.
 *
 * @param options of a {@link Setup}, each {@code key=value}
 */
record Contender(String name, List<String> options) {

    private static final Map<String, String> ALL = new LinkedHashMap<>();

    static {
        String artemis = "broker=ARTEMIS client=ARTEMIS ";
        String amqp = " client=QPID vm=-Dcontender.amqp=true";
        ALL.put("corduroy", "");
        ALL.put("corduroy-4-loops", "set=node.loops=4");
        ALL.put("corduroy-lz4", "url=compression=lz4");
        ALL.put("corduroy-zstd", "url=compression=zstd");
        ALL.put("corduroy-cluster", "servers=3 address=corduroy://127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d");
        ALL.put("corduroy-core", "client=ARTEMIS");
        ALL.put("corduroy-openwire", "client=CLASSIC");
        ALL.put("corduroy-amqp", "client=QPID");
        ALL.put("corduroy-kafka", "client=KAFKA set=kafka.initial-rebalance-delay=0s");
        ALL.put("artemis-nio", artemis + "argument=NIO");
        ALL.put("artemis-aio", artemis + "argument=ASYNCIO");
        ALL.put("artemis-nio-amqp", artemis + "argument=NIO" + amqp);
        ALL.put("artemis-aio-amqp", artemis + "argument=ASYNCIO" + amqp);
        ALL.put(
                "artemis-pair",
                artemis
                        + "argument=NIO servers=2 address=(tcp://127.0.0.1:%d,tcp://127.0.0.1:%d) url=ha=true url=reconnectAttempts=-1");
        ALL.put("classic", "broker=CLASSIC client=CLASSIC argument=true");
        ALL.put("classic-store-first", "broker=CLASSIC client=CLASSIC argument=false");
        ALL.put("kafka", "broker=KAFKA client=KAFKA");
        ALL.put("kafka-no-fsync", "broker=KAFKA client=KAFKA fsync=false");
        ALL.put(BareServer.NAME, "broker=BARE client=BARE");
        // Artemis' default window for a STOMP consumer is 10 KiB, and its largest WebSocket frame has 64 KiB.
        String stomp = "broker=ARTEMIS argument=ASYNCIO vm=-Dcontender.acceptor=?protocols=STOMP"
                + ";stompConsumerWindowSize=1048576;webSocketMaxFramePayloadLength=1048576";
        ALL.put("corduroy-stomp", "client=STOMP");
        ALL.put("artemis-aio-stomp", stomp + " client=STOMP");
        ALL.put("corduroy-websocket", "client=WEBSOCKET");
        ALL.put("artemis-aio-websocket", stomp + " client=WEBSOCKET");
        ALL.put("corduroy-http", "client=HTTP");
        ALL.put("corduroy-workers", "consumers=10 acknowledge-every=1");
        ALL.put("corduroy-beans", "client=BEANS");
        ALL.put("corduroy-spring", "client=SPRING consumers=10");
        ALL.put(
                "corduroy-embedded",
                "broker=RUNNING servers=0 pinned=false address=corduroy:embedded:target/bench/embedded"
                        + " url=node.keep-open=true");
    }

    /** Finds a contender. In {@code NAME:KEY=VALUE@DIRECTORY}, options follow its own, and Corduroy is that of another checkout. */
    static Contender named(String text) {
        String[] parts = text.split("@", 2);
        List<String> words = List.of(parts[0].split(":", -1));
        String own = ALL.get(words.get(0));
        if (own == null) {
            throw new IllegalArgumentException("unknown contender " + words.get(0) + "; expected one of " + names());
        }
        List<String> options = new ArrayList<>(Scenario.words(own));
        options.addAll(words.subList(1, words.size()));
        if (parts.length == 1) {
            return new Contender(text, options);
        }
        Path checkout = Path.of(parts[1]).toAbsolutePath().normalize();
        options.add("checkout=" + checkout);
        return new Contender(parts[0] + "@" + checkout.getFileName(), options);
    }

    /** A broker that is already running, with the class path of its client. */
    static Contender running(String jars, String factory, String url) {
        return new Contender(
                "your-broker",
                List.of(
                        "broker=RUNNING",
                        "servers=0",
                        "jars=" + jars,
                        "factory=" + factory,
                        "address=" + url.replace("%", "%%")));
    }

    static String names() {
        return String.join(", ", ALL.keySet());
    }
}
