package io.corduroy.client.engine.routing;

import io.corduroy.client.engine.AdminClient;
import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.EngineCalls;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.protocol.value.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Decides what a connection's destination names mean. A destination or durable subscription that is stored under the
 * literal name takes precedence, so that its messages stay reachable.
 *
 * <p>A plain or cached name is resolved before the call returns, and can overtake one that needs the broker. Thread-safe if its
 * {@link EngineCalls} are.
 */
public final class NameTranslator {
    private final EngineCalls calls;
    private final NameRules rules;
    private final BrokerCatalog catalog;
    private final LiteralNames literals;
    private final VirtualBindings bindings;
    private final ServiceNames services;
    private final ProducerNames producers;
    private final ConsumerNames consumers;
    private final BareNames bare;
    private final NameCache<DestinationName, List<DestinationName>> producerTargets;

    /** The suppliers give unused IDs, for binding the queues of virtual topics. */
    public NameTranslator(EngineCalls calls, NameRules rules, IntSupplier sessionIds, IntSupplier consumerIds) {
        this.calls = calls;
        this.rules = rules;
        this.catalog = new BrokerCatalog(calls);
        this.literals = new LiteralNames(catalog, rules);
        this.bindings = new VirtualBindings(calls, catalog, sessionIds, consumerIds);
        this.services = new ServiceNames(catalog, rules);
        QualifiedNames qualified = new QualifiedNames(catalog, !rules.trusted());
        this.producers = new ProducerNames(catalog, literals, qualified, bindings);
        this.consumers = new ConsumerNames(catalog, literals, qualified, rules);
        this.bare = new BareNames(catalog, rules);
        this.producerTargets = new NameCache<>(rules.maxCached());
    }

    /** Validates and interprets the names of a server's remote client, on the engine's thread. */
    public static NameTranslator interpreting(
            ClientEngine engine, NameSyntax syntax, IntSupplier sessionIds, IntSupplier consumerIds) {
        return new NameTranslator(EngineCalls.direct(engine), NameRules.ofGateway(syntax), sessionIds, consumerIds);
    }

    /** Yields what reopens the durable subscription with this client ID and name unchanged. */
    public void findDurable(SubscriptionSpec named, Completion<ConsumerTarget> completion) {
        describeSubscription(
                named,
                completion.after(found -> found.ifPresentOrElse(
                        described -> completion.onDone(described.target()),
                        () -> completion.onFailed(Failure.refused(
                                ErrorCode.SUBSCRIPTION_UNKNOWN,
                                "there is no durable subscription \"" + named.name() + '"')))));
    }

    /** A queue or subscription: what reopens it unchanged, and its present counts. */
    public record Described(ConsumerTarget target, long consumers, long messages) {
        private static Optional<Described> of(ConsumerTarget target, List<Map<String, String>> rows) {
            return Optional.of(new Described(
                    target,
                    counts(rows, AdminColumn.CONSUMERS).max().orElse(0),
                    counts(rows, AdminColumn.MESSAGES).sum()));
        }

        private static LongStream counts(List<Map<String, String>> rows, AdminColumn column) {
            return rows.stream().mapToLong(column::numberIn);
        }
    }

    /** Whether the user may see a destination that is stored under exactly this name. */
    public void exists(DestinationName name, Completion<Boolean> completion) {
        catalog.exists(name, completion);
    }

    /** Whether the user may see a wildcard that matches a topic. */
    public void hasWildcardFor(String topic, Completion<Boolean> completion) {
        catalog.hasWildcardFor(topic, completion);
    }

    /** Describes a queue that the user may see; empty if it does not exist. */
    public void describeQueue(DestinationName queue, Completion<Optional<Described>> completion) {
        ConsumerTarget target = new ConsumerTarget(queue, SubscriptionSpec.OF_QUEUE, "", false, 0);
        catalog.stat(queue, Completion.of(rows -> completion.onDone(Described.of(target, rows)), failure -> {
            if (failure.code() == ErrorCode.DESTINATION_UNKNOWN) {
                completion.onDone(Optional.empty());
            } else {
                completion.onFailed(failure);
            }
        }));
    }

    /** Describes the subscription with this client ID, name and durability. The selector of a non-durable one is unknown, and left empty. */
    public void describeSubscription(SubscriptionSpec named, Completion<Optional<Described>> completion) {
        catalog.subscriptions(named, named.kind().isDurable(), completion.after(rows -> {
            if (rows.isEmpty()) {
                completion.onDone(Optional.empty());
                return;
            }
            BrokerCatalog.Stored stored = BrokerCatalog.stored(rows.get(0));
            Completion<ConsumerTarget> described =
                    completion.after(target -> completion.onDone(Described.of(target, rows)));
            if (named.kind().isDurable()) {
                catalog.describe(
                        stored.topic(),
                        new SubscriptionSpec(stored.kind(), named.clientId(), named.name(), false),
                        described);
            } else {
                described.onDone(new ConsumerTarget(stored.topic(), named, "", false, 0));
            }
        }));
    }

    /**
     * Yields the queue, or the topic of its name, for an address that does not state its kind.
     *
     * @param isTopicIfNew decides for a plain name that no destination has
     */
    public void resolveBare(
            DestinationName queue, Predicate<String> isTopicIfNew, Completion<DestinationName> completion) {
        bare.resolve(queue, isTopicIfNew, completion);
    }

    /** Whether a send to a valid name goes to that name, with nothing to look up. */
    public boolean isPlain(DestinationName name) {
        return !services.needsCheck(name) && !needsResolving(name);
    }

    private boolean needsResolving(DestinationName name) {
        return StreamOptions.areIn(name) || literals.interprets(name) || mayMeanTemporary(name);
    }

    /** Corduroy's client sends to a name that only contains a UUID without a lookup, as to any other. */
    private boolean mayMeanTemporary(DestinationName name) {
        return rules.interprets()
                && !name.kind().isTemporary()
                && (rules.trusted()
                        ? TemporaryNames.isGenerated(name.name())
                        : TemporaryNames.mayBeTemporary(name.name()));
    }

    /** Yields the destinations that a send goes to, at least one. */
    public void targetsOf(DestinationName written, Completion<List<DestinationName>> completion) {
        try {
            rules.validate(written);
        } catch (InvalidNameException e) {
            completion.onFailed(e.failure());
            return;
        }
        Completion<List<DestinationName>> advised = advising(written, completion);
        services.check(written, advised, () -> {
            List<DestinationName> known = needsResolving(written) ? producerTargets.get(written) : List.of(written);
            if (known != null) {
                completion.onDone(known);
                return;
            }
            Completion<List<DestinationName>> resolved = advised.after(targets -> {
                if (targets.size() > 1 || !targets.get(0).kind().isTemporary()) { // a queue may take over that name
                    producerTargets.add(written, targets);
                }
                completion.onDone(targets);
            });
            if (StreamOptions.areIn(written) || literals.interprets(written)) {
                producers.resolve(written, resolved);
            } else {
                producers.resolveTemporary(written, resolved);
            }
        });
    }

    private <T> Completion<T> advising(DestinationName name, Completion<T> completion) {
        return Completion.of(completion::onDone, failure -> completion.onFailed(rules.withAdvice(name, failure)));
    }

    /** The partition that a producer's destination names, given a target that {@link #targetsOf} yielded for it. */
    public static OptionalInt partitionOf(DestinationName written, DestinationName target) {
        try {
            return !written.equals(target) && StreamOptions.areIn(written)
                    ? StreamOptions.partitionIn(written)
                    : OptionalInt.empty();
        } catch (InvalidNameException e) {
            throw new IllegalArgumentException(written + " has no targets", e);
        }
    }

    /**
     * Resolves a consumer's destination and opens the consumer.
     *
     * @param opener may be called again after it has failed
     */
    public <T> void openConsumer(
            ConsumerTarget requested, BiConsumer<ConsumerTarget, Completion<T>> opener, Completion<T> completion) {
        Completion<T> advised = advising(requested.name(), completion);
        Completion<ConsumerTarget> resolved = advised.after(target -> open(requested, target, opener, completion));
        checkSource(requested, advised, () -> consumers.forConsumer(requested, translating(resolved)));
    }

    /** Resolves a browser's destination and selector. */
    public void forBrowser(ConsumerTarget requested, Completion<ConsumerTarget> completion) {
        Completion<ConsumerTarget> advised = advising(requested.name(), completion);
        checkSource(requested, advised, () -> consumers.forBrowser(requested, translating(advised)));
    }

    /** Translates or refuses a {@link ForeignSelector}. A durable subscription that has it keeps it, and so its messages. */
    private Completion<ConsumerTarget> translating(Completion<ConsumerTarget> completion) {
        return completion.after(target -> {
            String translated = ForeignSelector.translated(target.selector());
            Optional<String> problem = ForeignSelector.problemOf(target.selector());
            Completion<Boolean> isStored = completion.after(stored -> {
                if (stored) {
                    completion.onDone(target);
                } else if (problem.isPresent()) {
                    completion.onFailed(Failure.refused(ErrorCode.INVALID_SELECTOR, problem.get()));
                } else {
                    completion.onDone(target.withSelector(translated));
                }
            });
            if (problem.isEmpty() && translated.equals(target.selector())) {
                completion.onDone(target);
            } else if (target.name().kind().isQueue()
                    || !target.subscription().kind().isDurable()) {
                isStored.onDone(false);
            } else {
                describeSubscription(
                        target.subscription(),
                        completion.after(found -> isStored.onDone(found.isPresent()
                                && found.get().target().selector().equals(target.selector()))));
            }
        });
    }

    private void checkSource(ConsumerTarget requested, Completion<?> failed, Runnable next) {
        try {
            rules.validate(requested);
        } catch (InvalidNameException e) {
            failed.onFailed(e.failure());
            return;
        }
        services.warnIfUnfilled(requested.name());
        services.check(requested.name(), failed, next);
    }

    private <T> void open(
            ConsumerTarget requested,
            ConsumerTarget target,
            BiConsumer<ConsumerTarget, Completion<T>> opener,
            Completion<T> completion) {
        BiConsumer<ConsumerTarget, Completion<T>> reopener =
                (each, opened) -> ReopenOnDeletion.run(calls, each.name(), reply -> opener.accept(each, reply), opened);
        if (TopicPattern.isWildcardTopic(target.name())) {
            reopener.accept(target, orLiterally(requested, reopener, completion));
        } else if (rules.interprets()) {
            Runnable bind = () -> bindings.ensure(target.name(), completion, () -> reopener.accept(target, completion));
            new CoveredQueues(catalog).check(target.name(), completion, bind);
        } else {
            reopener.accept(target, completion);
        }
    }

    /** A non-durable subscriber that may not use a pattern gets the topic that is stored under the pattern's name. */
    private <T> Completion<T> orLiterally(
            ConsumerTarget requested, BiConsumer<ConsumerTarget, Completion<T>> opener, Completion<T> completion) {
        return Completion.of(completion::onDone, failure -> {
            if (requested.subscription().kind().isDurable() || !VirtualBindings.isLasting(failure)) {
                completion.onFailed(failure);
                return;
            }
            literals.isStored(requested.name(), completion.after(stored -> {
                if (stored) {
                    opener.accept(requested.withSelector(ForeignSelector.translated(requested.selector())), completion);
                } else {
                    completion.onFailed(failure);
                }
            }));
        });
    }

    /** Runs an administrative request. A subscription's topic may be a pattern, and a new consumer queue is bound. */
    public void administer(
            AdminVerb verb, Map<String, String> given, Completion<List<Map<String, String>>> completion) {
        Completion<List<Map<String, String>>> executed = completion.after(rows -> {
            Optional<VirtualQueue> virtual = VirtualQueue.of(given.getOrDefault(AdminArgument.NAME.key(), ""));
            if (verb == AdminVerb.QUEUE_CREATE
                    && virtual.isPresent()
                    && literals.interprets(virtual.get().queue())) {
                bindings.ensure(virtual.get().queue(), completion, () -> completion.onDone(rows));
            } else {
                completion.onDone(rows);
            }
        });
        String key = AdminArgument.TOPIC.key();
        DestinationName topic = new DestinationName(DestinationName.Kind.TOPIC, given.getOrDefault(key, ""));
        Map<String, String> arguments = new LinkedHashMap<>(given);
        literals.isLiteral(topic, completion.after(literal -> {
            if (!literal) {
                ForeignName.sourceOf(topic, rules.syntax())
                        .filter(TopicPattern::isWildcardTopic)
                        .ifPresent(wildcard -> arguments.put(key, wildcard.name()));
            }
            calls.callInterruptibly((engine, reply) -> AdminClient.execute(engine, verb, arguments, reply), executed);
        }));
    }
}
