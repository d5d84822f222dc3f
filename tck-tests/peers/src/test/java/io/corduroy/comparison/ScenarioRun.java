package io.corduroy.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.comparison.Party.Arrival;
import io.corduroy.comparison.Party.Inbox;
import io.corduroy.comparison.Scenario.Reading;
import io.corduroy.features.Broker;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Plays a scenario on one broker, and describes what the applications see by how it differs from what was sent. */
final class ScenarioRun {
    static final String AS_SENT = "as sent";
    static final String OUTCOME = "outcome";

    /** More than twice what the queues named {@code full.*} take. */
    private static final int FLOOD = 80;

    private final Scenario scenario;
    private final Broker broker;
    private final String queue;
    private final long waitMs;
    private final Map<String, String> seen = new TreeMap<>();

    /** @param name one that the broker has not seen */
    ScenarioRun(Scenario scenario, Broker broker, String name, long waitMs) {
        this.scenario = scenario;
        this.broker = broker;
        this.waitMs = waitMs;
        queue = switch (scenario.use()) {
                    case LIMIT -> "full.";
                    case DEAD_LETTER -> "once.";
                    default -> "plain.";
                }
                + name;
    }

    /** An aspect that is left out is as it was sent. */
    Map<String, String> play() {
        note(OUTCOME, Outcomes.of(() -> {
            createQueues();
            try (Party sender = scenario.sender().connect(broker, scenario.senderOptions());
                    Party receiver = scenario.receiver().connect(broker, scenario.receiverOptions())) {
                return switch (scenario.use()) {
                    case RECEIVE -> receive(sender, receiver);
                    case FORWARD -> forward(sender, receiver);
                    case REPLY -> reply(sender, receiver);
                    case SELECT_BY_ID -> selectById(sender, receiver);
                    case DEAD_LETTER -> deadLetter(sender, receiver);
                    case LIMIT -> overflow(sender, receiver);
                };
            }
        }));
        return seen;
    }

    private void createQueues() throws Exception {
        if (scenario.sender() != Client.CLASSIC) {
            try (CoreParty operator = (CoreParty) Client.CORE.connect(broker, "")) {
                operator.createQueue(queue);
                operator.createQueue(queue + "-next");
            }
        }
    }

    private Letter letter(int index) {
        return scenario.letter().numbered(Math.abs((long) queue.hashCode()) * FLOOD + index);
    }

    private void send(Party sender, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            sender.send(queue, letter(i), scenario.sessionPerSend());
        }
    }

    private String receive(Party sender, Party receiver) throws Exception {
        List<Arrival> unread = new ArrayList<>();
        int count = scenario.reading() == Reading.AFTER_CLOSE ? 1 : 3;
        send(sender, count);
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

    private String forward(Party sender, Party receiver) throws Exception {
        send(sender, 1);
        try (Inbox inbox = receiver.open(queue, null)) {
            Arrival arrival = inbox.next(waitMs);
            if (arrival == null) {
                return "lost";
            }
            arrival.forward(queue + "-next");
        }
        return expect(sender.open(queue + "-next", null), letter(0), "lost when forwarded");
    }

    private String reply(Party sender, Party receiver) throws Exception {
        Inbox replies = sender.request(queue, letter(0));
        try (Inbox inbox = receiver.open(queue, null)) {
            Arrival request = inbox.next(waitMs);
            if (request == null) {
                return "lost";
            }
            request.reply(letter(1));
        }
        return expect(replies, letter(1), "no reply");
    }

    private String selectById(Party sender, Party receiver) throws Exception {
        send(sender, 2);
        sender.close(); // it waits for unconfirmed sends
        List<String> ids = receiver.browse(queue);
        for (int tries = 0; ids.size() < 2 && tries < waitMs / 100; tries++) {
            Thread.sleep(100);
            ids = receiver.browse(queue);
        }
        if (ids.size() != 2) {
            return ids.size() + " browsed";
        } else if (ids.get(1).equals("null")) {
            return "no ID";
        }
        return expect(receiver.open(queue, "JMSMessageID = '" + ids.get(1) + "'"), letter(1), "not selected");
    }

    private String deadLetter(Party sender, Party receiver) throws Exception {
        send(sender, 1);
        if (!receiver.reject(queue, waitMs)) {
            return "lost";
        }
        return expect(receiver.open("dead", "label = '" + letter(0).label() + "'"), letter(0), "no dead letter");
    }

    /** A sender must learn of each message that a full queue does not take. */
    private String overflow(Party sender, Party receiver) throws Exception {
        Set<String> awaited = new HashSet<>();
        for (int i = 0; i < FLOOD; i++) {
            Letter letter = letter(i);
            String outcome = Outcomes.of(() -> {
                sender.send(queue, letter, scenario.sessionPerSend());
                return Outcomes.OK;
            });
            if (outcome.equals(Outcomes.OK)) {
                awaited.add(Letter.describeValue(letter.label()));
            }
        }
        if (awaited.size() == FLOOD) {
            Thread.sleep(waitMs); // a receiver would make room for the sends that are on their way
        }
        int reported = sender.reportCount();
        boolean someFailed = awaited.size() < FLOOD;
        sender.close();
        try (Inbox inbox = receiver.open(queue, null)) {
            while (!awaited.isEmpty()) {
                Arrival arrival = inbox.next(waitMs);
                if (arrival == null) {
                    return awaited.size() <= reported ? "rejected later" : "lost";
                }
                awaited.remove(arrival.read().get(Letter.PROPERTY + "label"));
            }
        }
        return someFailed ? AS_SENT : "beyond the limit";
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
        Map<String, String> sent = letter.fields();
        Map<String, String> received = arrival.read();
        if (Letter.describe(letter.text().getBytes(UTF_8)).equals(received.get(Letter.BODY))) {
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
