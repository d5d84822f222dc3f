package io.corduroy.client.engine.admin;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminArgument;
import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSetting;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.ShareLayout;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rewinds or forks every share of a destination. All shares are checked first. Within an {@link Attempt} it is atomic. */
final class ReplayOperation {
    private final ClientEngine engine;
    private final AdminRequest request;
    private final Completion<List<Map<String, String>>> completion;
    private final boolean forks;
    private final String pointKey;
    private final List<ShareCall> shares = new ArrayList<>();

    /** The request to one share, and its last result. */
    private static final class ShareCall {
        final int partition;
        final Map<String, String> arguments;
        Map<String, String> row = Map.of();
        Optional<Failure> failure = Optional.empty();

        ShareCall(int partition, Map<String, String> arguments) {
            this.partition = partition;
            this.arguments = new LinkedHashMap<>(arguments);
        }
    }

    ReplayOperation(ClientEngine engine, AdminRequest request, Completion<List<Map<String, String>>> completion) {
        this.engine = engine;
        this.request = request;
        this.completion = completion;
        forks = request.verb() == AdminVerb.QUEUE_FORK;
        pointKey = (forks ? AdminArgument.FORK_FROM : AdminArgument.REWIND_TO).key();
    }

    /** Carries out a request that changes nothing, or the rewind of a single share. */
    void start(DestinationInfo source) {
        check(source, () -> {
            if (request.flag(AdminArgument.CHECK)) {
                respond();
            } else if (forks) {
                requireNoTarget(() -> askAll(false, this::respond));
            } else {
                askAll(false, this::respond);
            }
        });
    }

    /** Carries out the request on all shares or on none. */
    void start(DestinationInfo source, Attempt attempt) {
        if (!forks && source.others().isEmpty()) {
            new ReplayOperation(engine, request, attempt.once().completion()).start(source);
            return;
        }
        check(source, () -> {
            List<Attempt.Step> creation = forks
                    ? List.of(new Attempt.Step(
                            Recipient.on(engine.partitionOfName(request.required(AdminArgument.FORK_NAME))),
                            AdminVerb.QUEUE_CREATE,
                            targetOf(source)))
                    : List.of();
            List<Attempt.Step> replays = shares.stream()
                    .map(share -> new Attempt.Step(Recipient.on(share.partition), request.verb(), share.arguments))
                    .toList();
            attempt.prepare(
                    creation,
                    free -> attempt.prepare(replays, prepared -> {
                        if (prepared.missing().isEmpty()) {
                            attempt.decideCounted(ReplayOperation::merge);
                        } else {
                            completion.onFailed(prepared.missing().get(0));
                        }
                    }));
        });
    }

    private void check(DestinationInfo source, Runnable then) {
        ShareLayout layout = source.layout();
        for (int number = 0; number < layout.size(); number++) {
            String text = Integer.toString(number);
            if (request.text(AdminArgument.REWIND_PARTITION).orElse(text).equals(text)) {
                Recipient share = source.shares().get(number);
                shares.add(new ShareCall(share.partition(), share.addressed(request.arguments())));
            }
        }
        if (shares.isEmpty()) {
            refuse("stream-partition must be from 0 to " + (layout.size() - 1));
            return;
        }
        check(then);
    }

    /** Only one share has the message that an ID names. The others start at its time. */
    private void check(Runnable then) {
        askAll(true, () -> {
            List<ShareCall> neverCreated = failedWith(ErrorCode.DESTINATION_UNKNOWN);
            if (neverCreated.size() < shares.size()) {
                shares.removeAll(neverCreated);
            }
            List<ShareCall> withoutMessage = failedWith(ErrorCode.DELIVERY_UNKNOWN);
            List<ShareCall> others = shares.stream()
                    .filter(share -> !withoutMessage.contains(share))
                    .toList();
            Optional<Failure> failure = firstFailure(others);
            if (failure.isPresent()) {
                completion.onFailed(failure.get());
            } else if (others.isEmpty()) {
                refuse(firstFailure(shares).orElseThrow().text());
            } else if (withoutMessage.isEmpty()) {
                then.run();
            } else {
                withoutMessage.forEach(share -> share.arguments.put(pointKey, cell(others.get(0), AdminColumn.TIME)));
                check(then);
            }
        });
    }

    /** A dry run fails where the fork itself would. */
    private void requireNoTarget(Runnable then) {
        Steps steps = new Steps(engine, completion);
        DestinationName target =
                new DestinationName(DestinationName.Kind.QUEUE, request.required(AdminArgument.FORK_NAME));
        steps.askEach(List.of(steps.homeOf(target)), AdminVerb.QUEUE_STAT, Steps.named(target), rows -> {
            if (rows.isEmpty()) {
                then.run();
            } else {
                steps.refuse(ErrorCode.DESTINATION_CONFLICT, target, "exists already");
            }
        });
    }

    /** The arguments that create a fork's queue. */
    private Map<String, String> targetOf(DestinationInfo source) {
        ShareLayout layout = source.layout();
        String target = request.required(AdminArgument.FORK_NAME);
        Map<String, String> settings = source.settings();
        settings.remove(DestinationSetting.PAUSED.key());
        settings.remove(DestinationSetting.LAYOUT.key());
        settings.put(AdminArgument.NAME.key(), target);
        settings.put(DestinationSetting.PARTITIONS.key(), Integer.toString(layout.size()));
        // The fork must lie on its source's partitions.
        if (layout.isExplicit() || engine.partitionOfName(target) != source.homePartition()) {
            settings.put(
                    DestinationSetting.LAYOUT.key(), new ShareLayout(layout.partitions(), layout.size(), "").text());
        }
        return settings;
    }

    private void askAll(boolean checkOnly, Runnable then) {
        List<ShareCall> waiting = new ArrayList<>(shares);
        for (ShareCall share : List.copyOf(shares)) {
            Map<String, String> arguments = new LinkedHashMap<>(share.arguments);
            arguments.put(AdminArgument.CHECK.key(), String.valueOf(checkOnly));
            Consumer<Optional<Failure>> ended = failure -> {
                share.failure = failure;
                if (waiting.remove(share) && waiting.isEmpty()) {
                    then.run();
                }
            };
            engine.admin(
                    share.partition,
                    request.verb().key(),
                    arguments,
                    Completion.of(
                            rows -> {
                                share.row = rows.get(0);
                                ended.accept(Optional.empty());
                            },
                            failure -> ended.accept(Optional.of(failure))));
        }
    }

    private void respond() {
        Optional<Failure> failure = firstFailure(shares);
        if (failure.isPresent()) {
            completion.onFailed(request.flag(AdminArgument.DRY_RUN) ? failure.get() : incomplete(failure.get()));
            return;
        }
        completion.onDone(merge(shares.stream().map(share -> share.row).toList()));
    }

    private static List<Map<String, String>> merge(List<Map<String, String>> rows) {
        Map<String, String> whole = new LinkedHashMap<>(rows.isEmpty() ? Map.of() : rows.get(0));
        for (AdminColumn column : List.of(AdminColumn.AFFECTED, AdminColumn.SKIPPED)) {
            whole.put(column.key(), Long.toString(ShareRows.sum(rows, column)));
        }
        whole.put(
                AdminColumn.DETAIL.key(),
                rows.stream()
                        .flatMap(row -> Stream.of(
                                row.getOrDefault(AdminColumn.DETAIL.key(), "").split("; ", -1)))
                        .filter(note -> !note.isEmpty())
                        .distinct()
                        .collect(Collectors.joining("; ")));
        return List.of(whole);
    }

    private Failure incomplete(Failure cause) {
        long done = shares.stream().filter(share -> share.failure.isEmpty()).count();
        Failure failure = new Failure(
                cause.kind(),
                cause.code(),
                cause.text() + "; confirmed on " + done + " of " + shares.size() + " partitions: "
                        + (forks ? "delete the new queue and fork again" : "repeat the rewind before consumers start"));
        return forks || done > 0 ? Steps.partlyDone(failure) : failure;
    }

    private List<ShareCall> failedWith(ErrorCode code) {
        return shares.stream()
                .filter(share ->
                        share.failure.filter(failure -> failure.code() == code).isPresent())
                .toList();
    }

    private static Optional<Failure> firstFailure(List<ShareCall> among) {
        return among.stream().flatMap(share -> share.failure.stream()).findFirst();
    }

    private static String cell(ShareCall share, AdminColumn column) {
        return share.row.getOrDefault(column.key(), "");
    }

    private void refuse(String text) {
        completion.onFailed(Failure.invalid(text));
    }
}
