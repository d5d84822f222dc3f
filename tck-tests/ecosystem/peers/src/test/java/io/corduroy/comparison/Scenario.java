package io.corduroy.comparison;

import io.corduroy.comparison.Letter.Body;
import io.corduroy.comparison.Letter.Correlation;
import io.corduroy.comparison.Letter.Script;
import java.util.List;
import java.util.Random;

/** What two applications do with a few messages. All of it follows from the seed. */
record Scenario(
        long seed,
        Client sender,
        String senderOptions,
        Client receiver,
        String receiverOptions,
        Use use,
        Reading reading,
        boolean sessionPerSend,
        Interruption interruption,
        Letter letter) {
    /** Where a client or a broker changes how it transfers or stores a body. */
    private static final List<Integer> THRESHOLDS = List.of(20_000, 32 << 10, 64 << 10, 100 << 10, 490 << 10, 1 << 20);

    enum Use {
        RECEIVE,
        FORWARD,
        REPLY,
        SELECT_BY_ID,
        DEAD_LETTER,
        /** Sends to a full queue that rejects. */
        LIMIT,
        /** Sends to a full queue that blocks. */
        BLOCK
    }

    enum Interruption {
        NONE,
        /** The broker restarts once the messages are sent. */
        RESTART,
        /** The receiver loses its connection after the first message, and opens another. */
        CUT,
        /** The same, but its client reconnects. */
        FAILOVER
    }

    /** When the receiver reads a body. */
    enum Reading {
        AT_ONCE,
        AFTER_BATCH,
        AFTER_CLOSE
    }

    static Scenario of(long seed) {
        Random random = new Random(new Random(seed).nextLong());
        Client sender = drawClient(random);
        Client receiver = drawClient(random);
        Use drawn = switch (receiver) {
            case ARTEMIS, QPID -> draw(random, Use.values());
            case CORE -> draw(random, Use.RECEIVE, Use.RECEIVE, Use.FORWARD, Use.REPLY, Use.LIMIT, Use.BLOCK);
            case STOMP -> draw(random, Use.RECEIVE, Use.RECEIVE, Use.RECEIVE, Use.LIMIT, Use.BLOCK);
            // Classic's rejections and dead letters are other mechanisms.
            case CLASSIC -> draw(random, Use.RECEIVE, Use.FORWARD, Use.REPLY, Use.SELECT_BY_ID, Use.BLOCK);
        };
        Use use = (sender == Client.STOMP && drawn == Use.REPLY) || random.nextInt(6) == 0 ? Use.RECEIVE : drawn;
        boolean floods = use == Use.LIMIT || use == Use.BLOCK;
        Letter letter = new Letter(
                sender.isJms() && receiver.isJms() ? draw(random, Body.values()) : draw(random, Body.TEXT, Body.BYTES),
                draw(random, Script.values()),
                floods ? 10_000 : drawSize(random),
                random.nextBoolean() && !floods,
                random.nextBoolean(),
                draw(random, 0, 4, 4, 9),
                sender == Client.STOMP || receiver == Client.STOMP
                        ? draw(random, Correlation.NONE, Correlation.TEXT)
                        : draw(random, Correlation.values()),
                0);
        Reading reading = use == Use.RECEIVE ? draw(random, Reading.values()) : Reading.AT_ONCE;
        String receiverOptions = receiver.drawOptions(random);
        // Without prefetch, Classic's client loses its pull in every other failover, on Classic too.
        boolean canFailOver = receiver != Client.CLASSIC || !receiverOptions.contains("prefetchPolicy");
        Interruption interruption = Interruption.NONE;
        if (letter.persistent() && !floods && use != Use.REPLY && random.nextBoolean()) {
            interruption = Interruption.RESTART;
        } else if (use == Use.RECEIVE && reading == Reading.AT_ONCE && receiver != Client.STOMP) {
            // STOMP's default mode consumes a message when it is written.
            interruption = draw(
                    random,
                    Interruption.NONE,
                    Interruption.CUT,
                    canFailOver ? Interruption.FAILOVER : Interruption.CUT);
        }
        return new Scenario(
                seed,
                sender,
                sender.drawOptions(random),
                receiver,
                receiverOptions,
                use,
                reading,
                random.nextBoolean(),
                interruption,
                letter);
    }

    private static Client drawClient(Random random) {
        return draw(random, Client.ARTEMIS, Client.ARTEMIS, Client.CORE, Client.QPID, Client.STOMP, Client.CLASSIC);
    }

    boolean runsOnClassic() {
        return sender == Client.CLASSIC && receiver == Client.CLASSIC;
    }

    /** No peer on the class path serves both OpenWire and another protocol, so Artemis' client stands in for Classic's there. */
    Scenario forPeer() {
        boolean replacesSender = sender == Client.CLASSIC && !runsOnClassic();
        boolean replacesReceiver = receiver == Client.CLASSIC && !runsOnClassic();
        return new Scenario(
                seed,
                replacesSender ? Client.ARTEMIS : sender,
                replacesSender ? "" : senderOptions,
                replacesReceiver ? Client.ARTEMIS : receiver,
                replacesReceiver ? "" : receiverOptions,
                use,
                reading,
                sessionPerSend,
                interruption,
                letter);
    }

    /** A character takes one to three bytes, depending on the script and the protocol. */
    private static int drawSize(Random random) {
        if (random.nextInt(4) == 0) {
            return draw(random, 1, 10, 1000);
        }
        int bytes = THRESHOLDS.get(random.nextInt(THRESHOLDS.size())) + draw(random, -2000, -1, 1, 2000);
        return bytes / draw(random, 1, 1, 2, 3);
    }

    @SafeVarargs
    private static <T> T draw(Random random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** The part that the table of differences can refer to. */
    String summary() {
        return "%s to %s, %s %s, %s %s, %s"
                .formatted(
                        sender,
                        receiver,
                        use,
                        reading,
                        letter.persistent() ? "persistent" : "non-persistent",
                        letter.body(),
                        interruption);
    }
}
