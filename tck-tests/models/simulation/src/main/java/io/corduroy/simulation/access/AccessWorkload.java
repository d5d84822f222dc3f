package io.corduroy.simulation.access;

import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.simulation.script.AdminDesk;
import io.corduroy.simulation.script.Destinations;
import io.corduroy.simulation.script.MessageModel;
import io.corduroy.simulation.script.Publisher;
import io.corduroy.simulation.script.Receiver;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.script.Workload;
import io.corduroy.simulation.world.Chance;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Two users send to a queue and two consume from it. One of each keeps the right; the other's is granted and revoked again
 * and again. The main applications are anonymous, and are granted everything before the rules are enforced.
 */
public final class AccessWorkload implements Workload {
    private static final long FIRST_NUMBER = 3L << 40;
    private static final int MIN_CHANGES = 5;
    private static final int MAX_CHANGES = 16;
    private static final String STEADY = "steady";
    private static final String WRITER = "writer";
    private static final String READER = "reader";

    private final Stage stage;
    private final Chance chance;
    private final RuleEditor editor;
    private final GroupRightChanges groupRights;
    private final DestinationName queue;
    private final MessageModel model;
    private final RightHistory send;
    private final RightHistory consume;

    /** By message: the period of the right to consume in which it was sent. */
    private final Map<Long, Integer> sentIn = new HashMap<>();

    private final Set<String> granted = new HashSet<>();
    private int changes;
    private int activeSenders = 2;
    private boolean calm;
    private boolean changing = true;

    public AccessWorkload(Stage stage, AdminDesk origin) {
        this.stage = stage;
        chance = stage.world.chance("access");
        editor = new RuleEditor(stage.world, origin);
        groupRights = new GroupRightChanges(stage, editor);
        queue = new DestinationName(DestinationName.Kind.QUEUE, "guarded." + chance.between(0, 99));
        Consumer<String> violated = rule -> stage.world.violated("access: " + rule);
        model = new MessageModel(violated, FIRST_NUMBER);
        send = new RightHistory("send", violated);
        consume = new RightHistory("consume", violated);
    }

    public AccessWorkload start() {
        stage.connect("", connection -> Destinations.create(connection, List.of(queue), this::enforce));
        return this;
    }

    /** Every user may browse, and so open the queue: it is the send or the consumer that is refused. */
    private void enforce() {
        Runnable enable = () -> editor.enable(this::startUsers);
        Runnable steady = () -> editor.change(true, "user:" + STEADY, "send,consume", "queue:guarded.*", enable);
        Runnable everyone = () -> editor.change(true, "user:*", "browse", "queue:guarded.*", steady);
        editor.change(true, "anonymous", "admin", "", everyone);
    }

    private void startUsers() {
        groupRights.start();
        for (String user : List.of(STEADY, WRITER)) {
            stage.connect(user, connection -> {
                Publisher publisher = new Publisher(connection);
                publisher.resolve(List.of(queue), () -> send(publisher, user.equals(WRITER)));
            });
        }
        stage.connect(
                STEADY, connection -> new Receiver(connection, queue, model, 20_000, this::onSeenBySteady).start());
        stage.connect(READER, connection -> new Receiver(connection, queue, model, 200_000, new Reader()).start());
        change();
    }

    private void change() {
        if (++changes > (calm ? MIN_CHANGES : MAX_CHANGES)) {
            changing = false;
            return;
        }
        String user = chance.oneIn(2) ? WRITER : READER;
        RightHistory right = user.equals(WRITER) ? send : consume;
        boolean grant = granted.add(user) || !granted.remove(user);
        right.onChanging();
        editor.change(grant, "user:" + user, user.equals(WRITER) ? "send" : "consume", "queue:" + queue.name(), () -> {
            right.onConfirmed(grant);
            stage.totals.count(grant ? "grants" : "rights revoked");
            stage.world.after(chance.between(0L, 400_000L), this::change);
        });
        if (chance.oneIn(MAX_CHANGES)) {
            stage.world.after(chance.delayUs(2_000), stage.world::inviteFault);
        }
    }

    private void send(Publisher publisher, boolean revocable) {
        if (!changing) {
            activeSenders--;
            return;
        }
        int[] unconfirmed = {chance.between(1, 3)};
        for (int i = unconfirmed[0]; i > 0; i--) {
            MessageModel.Unit unit = new MessageModel.Unit();
            MessageModel.Message message = model.sending(publisher.connection.name, queue, true, unit);
            message.routeTo(queue, true);
            sentIn.put(message.number, consume.now());
            model.requested(unit);
            int start = send.now();
            publisher.send(message, false, failure -> {
                model.ended(unit, Publisher.outcomeOf(failure));
                if (revocable) {
                    judge(send, start, "send", failure);
                } else if (isDenial(failure)) {
                    stage.world.violated("access: a send of a user with a lasting grant was denied");
                }
                if (--unconfirmed[0] == 0) {
                    publisher.connection.after(chance.between(0L, 100_000L), () -> send(publisher, revocable));
                }
            });
        }
    }

    private void judge(RightHistory right, int start, String operation, Optional<Failure> failure) {
        if (failure.isEmpty()) {
            right.onAllowed(start, "a " + operation);
            stage.totals.count(operation + "s allowed");
        } else if (isDenial(failure)) {
            right.onDenied(start, "a " + operation);
            stage.totals.count(operation + "s denied");
        }
    }

    private static boolean isDenial(Optional<Failure> failure) {
        return failure.filter(each -> each.code() == ErrorCode.NOT_AUTHORIZED).isPresent();
    }

    private void onSeenBySteady(MessageModel.Sight sight) {
        model.onSeen(sight, false);
        if (sight.deliveryCount() > 1) {
            stage.totals.count("redeliveries to a user with a lasting grant");
        }
    }

    /** Earlier messages may have been prefetched, but one that was sent after a revocation cannot arrive before a grant. */
    private final class Reader implements Receiver.Observer {
        @Override
        public void onSeen(MessageModel.Sight sight) {
            model.onSeen(sight, false);
            consume.onAllowed(sentIn.getOrDefault(sight.number(), -1), "a delivery, " + sight + ",");
            stage.totals.count("deliveries under a revocable grant");
        }

        @Override
        public Consumer<Optional<Failure>> onOpening() {
            int start = consume.now();
            return failure -> judge(consume, start, "consumer", failure);
        }

        @Override
        public void onClosed(Failure failure) {
            stage.totals.count("consumers closed with " + failure.code());
        }

        @Override
        public boolean reopens() {
            return changing;
        }
    }

    @Override
    public void calmDown() {
        calm = true;
    }

    @Override
    public boolean isIdle() {
        return activeSenders == 0
                && groupRights.isDone()
                && model.missing(false).isEmpty();
    }

    @Override
    public String toString() {
        return activeSenders == 0 && groupRights.isDone()
                ? "access: lost " + model.missing(false)
                : "access: busy after " + changes + " changes";
    }
}
