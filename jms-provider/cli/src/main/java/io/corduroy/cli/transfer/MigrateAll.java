package io.corduroy.cli.transfer;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.output.ProgressReporter;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.server.text.Printable;
import jakarta.jms.JMSException;
import java.io.PrintWriter;
import java.net.URI;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Runs {@code migrate --all}: connects the two sides, repeats the rounds of a {@link BrokerMove}, and prints the accounts. */
final class MigrateAll {
    /** Without --follow, producers that keep sending must not keep the command running. */
    private static final int MAX_ROUNDS = 5;

    private final CommandSpec spec;
    private final MoveAllOptions options;
    private final BrokerMove.Options moving;
    private final Map<String, MoveAccount> accounts = new TreeMap<>();
    private boolean hasListed;

    MigrateAll(CommandSpec spec, MoveAllOptions options, BrokerMove.Options moving) {
        this.spec = spec;
        this.options = options;
        this.moving = moving;
    }

    /** Returns the exit status. It may be called again after a failure. */
    int run(
            ForeignBroker broker,
            CorduroySide corduroy,
            Optional<Integer> statedAttempts,
            Optional<FollowMode> following)
            throws JMSException, InterruptedException {
        if (options.schedulerDirectory.isPresent()) {
            try (ClassicScheduler scheduler =
                    new ClassicScheduler(broker.library(), options.schedulerDirectory.get())) {
                return run(new BrokerMove(scheduler, corduroy, moving, accounts), false, following);
            }
        }
        if (broker.kind() == BrokerKind.ARTEMIS) {
            try (ArtemisSide artemis = new ArtemisSide(broker, corduroy, options.shared, statedAttempts)) {
                return run(
                        between(artemis, new ArtemisTarget(broker, artemis, options.amqp), corduroy), false, following);
            }
        }
        URI management = options.managementUrl
                .filter(url ->
                        url.getHost() != null && String.valueOf(url.getScheme()).matches("https?"))
                .orElseThrow(
                        () -> new CommandFailure(
                                ExitCode.USAGE,
                                "Classic lists its subscriptions only over HTTP; add --management-url http://USER:PASSWORD@HOST:8161/api/jolokia/"));
        ClassicSide classic = new ClassicSide(broker, management, options.noLocal);
        return run(between(classic, classic, corduroy), options.backTo.isEmpty(), following);
    }

    private BrokerMove between(BrokerSide.Source source, BrokerSide.Target target, CorduroySide corduroy) {
        return options.backTo.isPresent()
                ? new BrokerMove(corduroy, target, moving, accounts)
                : new BrokerMove(source, corduroy, moving, accounts);
    }

    private int run(BrokerMove move, boolean needsNoLocal, Optional<FollowMode> following)
            throws JMSException, InterruptedException {
        move.list();
        if (!hasListed) {
            checkPatterns(move);
            hasListed = true;
        }
        if (options.dryRun) {
            move.check();
            print(MoveAccount.PLAN, MoveAccount::plan);
            return ExitCode.OK;
        }
        if (needsNoLocal) {
            requireNoLocal();
        }
        if (following.isPresent()) {
            follow(move, needsNoLocal, following.get());
        } else {
            ProgressReporter progress = new ProgressReporter(err(), "migrated", "messages");
            for (int round = 1; round <= MAX_ROUNDS; round++) {
                boolean moved = move.round(count -> add(progress, count), () -> false);
                move.list();
                if (!moved) {
                    break;
                }
            }
        }
        move.finish();
        return report();
    }

    /** A mistyped pattern of a subscription's kind can make the other broker delete its messages. */
    private void checkPatterns(BrokerMove move) {
        for (String pattern :
                Stream.concat(options.noLocal.stream(), options.amqp.stream()).toList()) {
            if (!pattern.equals("none") && !move.hasMatch(pattern)) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        Printable.line(pattern) + " matches nothing at the source; write a subscription as "
                                + SubscriptionAddress.FORM + ", or state none");
            }
        }
        Stream.of(options.included, options.excluded, options.shared)
                .flatMap(List::stream)
                .filter(pattern -> !move.hasMatch(pattern))
                .forEach(pattern ->
                        err().println("warning: " + Printable.line(pattern) + " matches nothing at the source"));
    }

    private static synchronized void add(ProgressReporter progress, long count) {
        progress.add(count);
    }

    /** A subscriber that states another noLocal than the subscription has makes Classic delete its messages. */
    private void requireNoLocal() {
        if (options.noLocal.isEmpty()
                && accounts.values().stream()
                        .anyMatch(each -> each.source.subscription().isPresent())) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "Classic does not show which offline subscriptions have noLocal, and deletes the messages of one that is opened"
                            + " with the wrong value; name them with --no-local PATTERN, or state --no-local none");
        }
    }

    private void follow(BrokerMove move, boolean needsNoLocal, FollowMode following)
            throws JMSException, InterruptedException {
        following.onStarted();
        Map<String, String> reported = new HashMap<>();
        while (!following.isStopped()) {
            if (!move.round(count -> following.onMoved(count, 0), following::isStopped)) {
                following.onIdle(accounts.values().stream().allMatch(each -> each.left() == 0));
                following.pause();
            }
            accounts.forEach((name, account) -> {
                String problem = account.failure.isEmpty() && account.left() > 0 ? account.obstacle() : account.failure;
                if (!problem.equals(reported.put(name, problem)) && !problem.isEmpty()) {
                    following.print(account.source.label() + ": " + problem);
                }
            });
            move.list();
            if (needsNoLocal) {
                requireNoLocal();
            }
        }
    }

    private int report() {
        print(MoveAccount.RESULT, MoveAccount::result);
        Collection<MoveAccount> all = accounts.values();
        long incomplete = all.stream().filter(each -> !each.isComplete()).count();
        err().println("migrated " + all.stream().mapToLong(each -> each.moved).sum() + " messages; "
                + all.stream().mapToLong(MoveAccount::left).sum() + " are left at the source"
                + (incomplete == 0 ? "" : "; see the detail of " + incomplete + " rows"));
        err().flush();
        return incomplete == 0 ? ExitCode.OK : ExitCode.CONFLICT;
    }

    private void print(List<String> columns, Function<MoveAccount, Map<String, Object>> row) {
        options.output.print(columns, accounts.values().stream().map(row).toList(), spec);
    }

    private PrintWriter err() {
        return spec.commandLine().getErr();
    }
}
