package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.Route;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ErrorCode;

/** Asks each partition of a sender's destination whether it has room. It creates no destination. */
record RoomCheck(GatewayEngine host, Sender sender) {
    private static final int POLL_MS = 100;

    void start(DestinationName written, Completion<Nothing> completion) {
        Completion<Nothing> outcome = onlyIfFull(completion);
        host.names.targetsOf(written, host.steps.outside(outcome.after(members -> {
            OutcomeJoiner all = new OutcomeJoiner();
            members.forEach(member -> checkIfExists(member, onlyIfFull(all.part())));
            all.then(outcome);
        })));
    }

    /** The sends themselves report every other problem. */
    private static Completion<Nothing> onlyIfFull(Completion<Nothing> completion) {
        return Completion.of(completion::onDone, failure -> {
            if (failure.code() == ErrorCode.RESOURCE_EXHAUSTED) {
                completion.onFailed(failure);
            } else {
                completion.onDone(Nothing.NOTHING);
            }
        });
    }

    private void checkIfExists(DestinationName name, Completion<Nothing> completion) {
        Completion<Boolean> found = Completion.of(
                exists -> {
                    if (exists && !sender.isClosed()) {
                        check(name, completion);
                    } else {
                        completion.onDone(Nothing.NOTHING);
                    }
                },
                failure -> completion.onDone(Nothing.NOTHING));
        if (name.kind().isTemporary() || host.engine.isOpen(name)) {
            found.onDone(true);
        } else {
            host.lookups.exists(name, found);
        }
    }

    private void check(DestinationName name, Completion<Nothing> completion) {
        host.engine.route(sender.session().id(), name, true, host.steps.outside(completion.after(route -> {
            OutcomeJoiner all = new OutcomeJoiner();
            for (int queuePartition = 0; queuePartition < route.partitionSet().size(); queuePartition++) {
                ask(route.targetOf(name, queuePartition), false, onlyIfFull(all.part()));
            }
            all.then(completion);
        })));
    }

    private void ask(Route.Target target, boolean hasProducer, Completion<Nothing> completion) {
        if (sender.isClosed() || host.closing) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        host.engine.checkRoom(
                sender.session().id(),
                target,
                host.steps.outside(Completion.of(
                        completion::onDone, failure -> onRefused(target, hasProducer, failure, completion))));
    }

    /** Only a producer can wait in a line, and most checks need none. */
    private void onRefused(Route.Target target, boolean hasProducer, Failure why, Completion<Nothing> completion) {
        if (why.code() != ErrorCode.SEND_BLOCKED || sender.isClosed()) {
            completion.onFailed(why);
        } else if (hasProducer) {
            host.schedule(POLL_MS, () -> ask(target, true, completion));
        } else {
            host.engine.openProducer(
                    sender.session().id(),
                    target.partition(),
                    host.steps.outside(completion.after(opened -> ask(target, true, completion))));
        }
    }
}
