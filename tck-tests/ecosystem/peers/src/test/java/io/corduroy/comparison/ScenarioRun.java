package io.corduroy.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.comparison.Party.Arrival;
import io.corduroy.comparison.Party.Inbox;
import io.corduroy.comparison.Scenario.Interruption;
import io.corduroy.comparison.Scenario.Reading;
import io.corduroy.harness.Await;
import io.corduroy.harness.TcpProxy;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Plays a scenario on one broker, and describes what the applications see by how it differs from what was sent. */
final class ScenarioRun {
    static final String AS_SENT = "as sent";
    static final String OUTCOME = "outcome";

    /** More than twice what the queues named {@code full.*} take. */
    private static final int FLOOD = 80;

    /** A sender that makes no progress for so long counts as blocked. */
    private static final int STILL_MS = 1_500;

    private final Scenario scenario;
    private final Stage stage;
    private final Phaser restart;
    private final String queue;
    private final long waitMs;
    private final Map<String, String> seen = new TreeMap<>();

    private final List<Party> parties = new ArrayList<>();
    private boolean hasRestarted;

    /**
     * @param restart where it arrives once, if the scenario has a restart
     * @param name one that the broker has not seen
     */
    ScenarioRun(Scenario scenario, Stage stage, Phaser restart, String name, long waitMs) {
        this.scenario = scenario;
        this.stage = stage;
        this.restart = restart;
        this.waitMs = waitMs;
        queue = switch (scenario.use()) {
                    case LIMIT -> "full.";
                    case BLOCK -> "blocking.";
                    case DEAD_LETTER -> "once.";
                    default -> "plain.";
                }
                + name;
    }

    /** An aspect that is left out is as it was sent. */
    Map<String, String> play() {
        note(OUTCOME, Outcomes.of(() -> {
            createQueues();
            String outcome = switch (scenario.use()) {
                case RECEIVE ->
                    switch (scenario.interruption()) {
                        case NONE, RESTART -> receive();
                        case CUT, FAILOVER -> receiveAcrossCut();
                    };
                case FORWARD -> forward();
                case REPLY -> reply();
                case SELECT_BY_ID -> selectById();
                case DEAD_LETTER -> deadLetter();
                case LIMIT -> overflow();
                case BLOCK -> block();
            };
            closeParties();
            return outcome;
        }));
        while (!parties.isEmpty()) { // after a failure
            Outcomes.of(this::closeParties);
        }
        if (scenario.interruption() == Interruption.RESTART && !hasRestarted) {
            restart.arrive();
        }
        return seen;
    }

    private void createQueues() throws Exception {
        if (!scenario.runsOnClassic()) {
            try (CoreParty operator = (CoreParty) Client.CORE.connect(stage.broker(), "")) {
                operator.createQueue(queue);
                operator.createQueue(queue + "-next");
            }
        }
    }

    private Party sender() throws Exception {
        return keep(scenario.sender().connect(stage.broker(), scenario.senderOptions()));
    }

    private Party receiver() throws Exception {
        return keep(scenario.receiver().connect(stage.broker(), scenario.receiverOptions()));
    }

    private Party keep(Party party) {
        parties.add(party);
        return party;
    }

    private String closeParties() {
        while (!parties.isEmpty()) {
            parties.remove(0).close();
        }
        return Outcomes.OK;
    }

    private Letter letter(int index) {
        return scenario.letter().numbered(Math.abs((long) queue.hashCode()) * FLOOD + index);
    }

    private void send(int count) throws Exception {
        Party sender = sender();
        for (int i = 0; i < count; i++) {
            sender.send(queue, letter(i), scenario.sessionPerSend());
        }
        if (scenario.interruption() == Interruption.RESTART) {
            closeParties();
            hasRestarted = true;
            restart.awaitAdvanceInterruptibly(restart.arrive());
        }
    }

    private String receive() throws Exception {
        List<Arrival> unread = new ArrayList<>();
        int count = scenario.reading() == Reading.AFTER_CLOSE ? 1 : 3;
        send(count);
        Party receiver = receiver();
        try (Inbox inbox = receiver.open(queue, null)) {
            for (int i = 0; i < count; i++) {
                Arrival arrival = inbox.next(waitMs);
                if (arrival == null) {
                    return "lost";
                } else if (scenario.reading() == Reading.AT_ONCE) {
                    compare(arrival, letter(i));
                } else {
                    unread.add(arrival);
                }
            }
        }
        for (int i = 0; i < unread.size(); i++) {
            compare(unread.get(i), letter(i));
        }
        return AS_SENT;
    }

    /** A message may come again, and one that the client had only in part may fail. Each must come whole in the end, in order. */
    private String receiveAcrossCut() throws Exception {
        int count = 4;
        send(count);
        boolean reconnects = scenario.interruption() == Interruption.FAILOVER;
        try (TcpProxy proxy = new TcpProxy(scenario.receiver().portOn(stage.broker()))) {
            Party receiver = keep(scenario.receiver().connect(proxy.port(), scenario.receiverOptions(), reconnects));
            Inbox inbox = receiver.open(queue, null);
            Arrival first = inbox.next(waitMs);
            if (first == null) {
                return "lost";
            }
            compare(first, letter(0));
            proxy.cut();
            if (!reconnects) {
                Outcomes.of(this::closeParties);
                inbox = receiver().open(queue, null);
            }
            for (int whole = 1; whole < count; ) {
                Arrival arrival = nextAfterCut(inbox);
                if (arrival == null) {
                    return "lost or out of order after the cut";
                }
                Map<String, String> received = arrival.read();
                if (isBodyOf(letter(whole), received)) {
                    compare(received, letter(whole++));
                }
            }
            closeParties();
        }
        return AS_SENT;
    }

    /** Artemis' JMS client reads a large map while it receives it, and throws if the cut has interrupted that body. */
    private @Nullable Arrival nextAfterCut(Inbox inbox) throws Exception {
        try {
            return inbox.next(waitMs);
        } catch (JMSException e) {
            if (!String.valueOf(e.getMessage()).contains("Large Message Transmission interrupted")) {
                throw e;
            }
            return inbox.next(waitMs);
        }
    }

    private String forward() throws Exception {
        send(1);
        try (Inbox inbox = receiver().open(queue, null)) {
            Arrival arrival = inbox.next(waitMs);
            if (arrival == null) {
                return "lost";
            }
            arrival.forward(queue + "-next");
        }
        return expect(sender().open(queue + "-next", null), letter(0), "lost when forwarded");
    }

    private String reply() throws Exception {
        Inbox replies = sender().request(queue, letter(0));
        try (Inbox inbox = receiver().open(queue, null)) {
            Arrival request = inbox.next(waitMs);
            if (request == null) {
                return "lost";
            }
            request.reply(letter(1));
        }
        return expect(replies, letter(1), "no reply");
    }

    private String selectById() throws Exception {
        send(2);
        Party receiver = receiver();
        if (!Await.atMost(waitMs, () -> receiver.browse(queue).size() == 2)) {
            return receiver.browse(queue).size() + " browsed";
        }
        String id = receiver.browse(queue).get(1);
        return id.equals("null")
                ? "no ID"
                : expect(receiver.open(queue, "JMSMessageID = '" + id + "'"), letter(1), "not selected");
    }

    private String deadLetter() throws Exception {
        send(1);
        Party receiver = receiver();
        if (!receiver.reject(queue, waitMs)) {
            return "lost";
        }
        return expect(receiver.open("dead", "label = '" + letter(0).label() + "'"), letter(0), "no dead letter");
    }

    /** A sender must learn of each message that a full queue does not take. */
    private String overflow() throws Exception {
        Party sender = sender();
        Set<String> awaited = new HashSet<>();
        boolean someFailed = false;
        for (int i = 0; i < FLOOD; i++) {
            // The last send waits for its response, and so for those before it. A receiver would make room for them.
            Letter letter = i < FLOOD - 1 ? letter(i) : letter(i).asPersistent();
            String outcome = Outcomes.of(() -> {
                sender.send(queue, letter, scenario.sessionPerSend());
                return Outcomes.OK;
            });
            if (outcome.equals(Outcomes.OK)) {
                awaited.add(Letter.describeValue(letter.label()));
            } else {
                someFailed |= i < FLOOD - 1;
            }
        }
        try (Inbox inbox = receiver().open(queue, null)) {
            boolean accounted = Await.atMost(waitMs, () -> {
                for (Arrival next = inbox.next(100); next != null; next = inbox.next(100)) {
                    awaited.remove(next.read().get(Letter.PROPERTY + "label"));
                }
                return awaited.size() <= sender.reportCount();
            });
            if (!awaited.isEmpty()) {
                return accounted ? "rejected later" : "lost";
            }
        }
        return someFailed ? AS_SENT : "beyond the limit";
    }

    /** A sender must wait at a full queue until a receiver comes, who then gets everything. */
    private String block() throws Exception {
        Party sender = sender();
        AtomicInteger sentCount = new AtomicInteger();
        FutureTask<String> sending = new FutureTask<>(() -> Outcomes.of(() -> {
            for (; sentCount.get() < FLOOD; sentCount.incrementAndGet()) {
                sender.send(queue, letter(sentCount.get()), scenario.sessionPerSend());
            }
            return AS_SENT;
        }));
        new Thread(sending).start();
        for (boolean moves = true; moves && !sending.isDone(); ) {
            int before = sentCount.get();
            moves = Await.atMost(STILL_MS, () -> sentCount.get() > before || sending.isDone());
        }
        note("wait", sentCount.get() < FLOOD ? AS_SENT : "none");
        Set<String> awaited = new HashSet<>();
        for (int i = 0; i < FLOOD; i++) {
            awaited.add(Letter.describeValue(letter(i).label()));
        }
        try (Inbox inbox = receiver().open(queue, null)) {
            while (!awaited.isEmpty()) {
                Arrival arrival = inbox.next(waitMs);
                if (arrival == null) {
                    return sending.isDone() && !sending.get().equals(AS_SENT) ? sending.get() : "lost";
                } else if (!awaited.remove(arrival.read().get(Letter.PROPERTY + "label"))) {
                    return "repeated";
                }
            }
        }
        return sending.get();
    }

    private String expect(Inbox inbox, Letter letter, String otherwise) throws Exception {
        try (inbox) {
            Arrival arrival = inbox.next(waitMs);
            if (arrival == null) {
                return otherwise;
            }
            compare(arrival, letter);
            return AS_SENT;
        }
    }

    private void compare(Arrival arrival, Letter letter) throws Exception {
        compare(arrival.read(), letter);
    }

    private static boolean isBodyOf(Letter letter, Map<String, String> received) {
        return Letter.describeValue(letter.label()).equals(received.get(Letter.PROPERTY + "label"))
                && (isTextAsBytes(letter, received)
                        || Objects.equals(letter.fields().get(Letter.BODY), received.get(Letter.BODY)));
    }

    private static boolean isTextAsBytes(Letter letter, Map<String, String> received) {
        return Letter.describe(letter.text().getBytes(UTF_8)).equals(received.get(Letter.BODY));
    }

    private void compare(Map<String, String> received, Letter letter) {
        Map<String, String> sent = letter.fields();
        if (isTextAsBytes(letter, received)) {
            note("body type", "changed to BYTES");
            sent.remove(Letter.BODY);
            received.remove(Letter.BODY);
        }
        sent.forEach((aspect, value) -> note(aspect, changeOf(aspect, value, received.get(aspect))));
        received.keySet().stream().filter(aspect -> !sent.containsKey(aspect)).forEach(aspect -> note(aspect, "added"));
    }

    private static String changeOf(String aspect, String sent, @Nullable String received) {
        if (Objects.equals(sent, received)) {
            return AS_SENT;
        } else if (received == null) {
            return "missing";
        }
        // How a discarded body fails depends on how much of it had arrived.
        return aspect.equals(Letter.BODY) ? "damaged" : "changed to " + received.split(" ", 2)[0];
    }

    private void note(String aspect, String outcome) {
        if (!outcome.equals(AS_SENT)) {
            seen.putIfAbsent(aspect, outcome);
        }
    }
}
