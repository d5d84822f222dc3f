package io.corduroy.simulation.gateway;

import io.corduroy.openwire.wire.Command.TransactionInfo.Operation;
import io.corduroy.openwire.wire.Id;
import io.corduroy.openwire.wire.WireDestination;

/** Subscribes by wildcard to the topics of its own open transaction. The subscription waits for the commit, which must not wait for it. */
final class Publisher extends ClassicClient {
    private static final int TOPICS = 5;
    private static final int MOST_AT_ONCE = 20;

    private int round;
    private int unanswered;

    Publisher(GatewayWorkload run) {
        super(run, "publisher");
    }

    @Override
    void onLoggedIn() {
        if (round > 0) {
            close(-1, true);
            return;
        }
        Id.TransactionId transaction = new Id.LocalTransactionId(++round);
        write(step(0, transaction, Operation.BEGIN));
        for (int topic = 0; topic < TOPICS; topic++) {
            write(send(0, new WireDestination(WireDestination.Kind.TOPIC, "prices." + topic), topic, 4, transaction));
        }
        after(chance.between(0, 500_000L), () -> {
            WireDestination pattern = new WireDestination(WireDestination.Kind.TOPIC, "prices.>");
            ask(id -> consumerInfo(id, new Id.ConsumerId(name, 2, 1), pattern, 10), subscribed -> {});
            after(chance.between(0, 100_000L), () -> commit(transaction));
        });
    }

    private void commit(Id.TransactionId transaction) {
        long askedUs = world.nowUs();
        ask(id -> step(id, transaction, Operation.COMMIT_ONE_PHASE), response -> {
            if (run.jobs.isSteadySince(askedUs)) {
                run.stage.totals.count("commits beside a wildcard");
                if (world.nowUs() - askedUs > Jobs.STALL_US) {
                    world.violated("invariant 16: a commit has waited for another session's subscription");
                }
            }
            subscribeAtOnce(chance.between(1, MOST_AT_ONCE));
        });
    }

    /** Does not wait for responses, so that the gateway may stop reading. It must answer each request all the same. */
    private void subscribeAtOnce(int count) {
        unanswered = count;
        for (int topic = 0; topic < count; topic++) {
            Id.ConsumerId consumer = new Id.ConsumerId(name, 3, topic + 1);
            WireDestination quotes = new WireDestination(WireDestination.Kind.TOPIC, "quotes." + topic % TOPICS);
            ask(id -> consumerInfo(id, consumer, quotes, 10), subscribed -> {
                if (--unanswered == 0) {
                    close(-1, true);
                }
            });
        }
    }
}
