package io.corduroy.server.operation;

import io.corduroy.client.engine.AdminClient;
import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The requests that administrative operations consist of. A request that fails ends the operation. */
record AdminSteps(ClientEngine engine, Completion<List<Map<String, String>>> completion) {

    /** The responses of a queue partition that lacks the destination or subscription. */
    static final Set<ErrorCode> MISSING = Set.of(ErrorCode.DESTINATION_UNKNOWN, ErrorCode.SUBSCRIPTION_UNKNOWN);

    static Map<String, String> named(DestinationName name) {
        return Map.of(AdminArgument.NAME.key(), name.name());
    }

    Recipient homeOf(DestinationName name) {
        return Recipient.on(engine.partitionOfName(name.name()));
    }

    void ask(
            Recipient queuePartition,
            AdminVerb verb,
            Map<String, String> arguments,
            Consumer<List<Map<String, String>>> then) {
        send(queuePartition, verb, arguments, then, completion::onFailed);
    }

    private void send(
            Recipient queuePartition,
            AdminVerb verb,
            Map<String, String> arguments,
            Consumer<List<Map<String, String>>> then,
            Consumer<Failure> otherwise) {
        Consumer<List<Map<String, String>>> done = rows -> {
            if (completion instanceof Changes changes && !verb.isReadOnly()) {
                changes.begun = true;
            }
            then.accept(rows);
        };
        engine.admin(
                queuePartition.partition(),
                verb.key(),
                queuePartition.addressed(arguments),
                Completion.of(done, otherwise));
    }

    /** Steps for a non-atomic change: after the first successful write, a failure has an unknown outcome. */
    AdminSteps changing() {
        return new AdminSteps(engine, new Changes(completion));
    }

    /** The same for a purge or move, which can also stop partway within one request. */
    AdminSteps removing(AdminRequest request) {
        return new AdminSteps(
                        engine,
                        Completion.of(
                                this::finish,
                                failure -> completion.onFailed(AdminClient.interrupted(request, failure))))
                .changing();
    }

    private static final class Changes implements Completion<List<Map<String, String>>> {
        private final Completion<List<Map<String, String>>> completion;
        boolean begun;

        Changes(Completion<List<Map<String, String>>> completion) {
            this.completion = completion;
        }

        @Override
        public void onDone(List<Map<String, String>> rows) {
            completion.onDone(rows);
        }

        @Override
        public void onFailed(Failure failure) {
            completion.onFailed(begun ? partlyDone(failure) : failure);
        }
    }

    static Failure partlyDone(Failure cause) {
        return cause.kind() == Failure.Kind.REFUSED
                ? new Failure(
                        Failure.Kind.OUTCOME_UNKNOWN,
                        ErrorCode.INTERNAL,
                        "the operation is partly done: " + cause.text(),
                        cause.code())
                : cause;
    }

    /** Collects the rows of all partitions. */
    void askAll(AdminVerb verb, Map<String, String> arguments, Consumer<List<Map<String, String>>> then) {
        askEach(engine.partitions().stream().map(Recipient::on).toList(), verb, arguments, then);
    }

    /** Collects the rows of one queue partition after the other, skipping those that were never created. */
    void askEach(
            List<Recipient> queuePartitions,
            AdminVerb verb,
            Map<String, String> arguments,
            Consumer<List<Map<String, String>>> then) {
        askEach(queuePartitions, verb, arguments, Set.of(ErrorCode.DESTINATION_UNKNOWN), then);
    }

    /** The same, skipping the queue partitions that fail with one of some codes. */
    void askEach(
            List<Recipient> queuePartitions,
            AdminVerb verb,
            Map<String, String> arguments,
            Set<ErrorCode> skipped,
            Consumer<List<Map<String, String>>> then) {
        List<Map<String, String>> rows = new ArrayList<>();
        inTurn(
                queuePartitions.iterator(),
                (queuePartition, next) -> send(
                        queuePartition,
                        verb,
                        arguments,
                        response -> {
                            rows.addAll(response);
                            next.run();
                        },
                        failure -> {
                            if (skipped.contains(failure.code())) {
                                next.run();
                            } else {
                                completion.onFailed(failure);
                            }
                        }),
                () -> then.accept(rows));
    }

    /** Runs an asynchronous step for one item after the other. */
    static <T> void inTurn(Iterator<T> items, BiConsumer<T, Runnable> step, Runnable done) {
        if (items.hasNext()) {
            step.accept(items.next(), () -> inTurn(items, step, done));
        } else {
            done.run();
        }
    }

    /** Asks only the home. */
    void statHome(DestinationName name, Consumer<DestinationInfo> then) {
        Recipient home = homeOf(name);
        ask(
                home,
                statVerb(name),
                named(name),
                rows -> then.accept(new DestinationInfo(
                        name,
                        home.partition(),
                        TopicPattern.isWildcardTopic(name)
                                ? TopicPattern.layout(home.partition(), engine.partitions())
                                : QueueLayout.of(rows.get(0), home.partition(), engine.hashModulus()),
                        rows)));
    }

    /** Asks all queue partitions. */
    void stat(DestinationName name, Consumer<DestinationInfo> then) {
        statHome(
                name,
                home -> askEach(home.others(), statVerb(name), named(name), rows -> {
                    rows.addAll(0, home.rows());
                    then.accept(new DestinationInfo(name, home.homePartition(), home.layout(), rows));
                }));
    }

    private static AdminVerb statVerb(DestinationName name) {
        return name.kind().isQueue() ? AdminVerb.QUEUE_STAT : AdminVerb.TOPIC_STAT;
    }

    /** Creates the missing queue partitions. */
    void openQueuePartitions(DestinationName name, Runnable then) {
        engine.openQueuePartitions(name, completion.after(open -> then.run()));
    }

    void finish(List<Map<String, String>> rows) {
        completion.onDone(rows);
    }

    void refuse(ErrorCode code, DestinationName name, String problem) {
        completion.onFailed(Failure.refused(code, name + " " + problem));
    }
}
