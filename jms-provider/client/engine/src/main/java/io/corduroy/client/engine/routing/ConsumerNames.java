package io.corduroy.client.engine.routing;

import static io.corduroy.client.engine.routing.NameProblems.checking;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Optional;

/** Decides what a consumer or browser reads. */
record ConsumerNames(BrokerCatalog catalog, LiteralNames literals, QualifiedNames qualified, NameRules rules) {
    void forBrowser(ConsumerTarget requested, Completion<ConsumerTarget> completion) {
        Completion<ConsumerTarget> interpreted = checking(completion, target -> {
            if (TopicPattern.isWildcardTopic(target.name())
                    || target.subscription().kind() != SubscriptionSpec.Kind.QUEUE) {
                throw NameProblems.unsupported(requested.name(), "a subscription cannot be browsed");
            }
            completion.onDone(target);
        });
        literals.isLiteral(requested.name(), checking(completion, literal -> {
            if (literal) {
                completion.onDone(requested);
            } else {
                interpret(requested, interpreted);
            }
        }));
    }

    void forConsumer(ConsumerTarget requested, Completion<ConsumerTarget> completion) {
        DestinationName name = requested.name();
        SubscriptionSpec spec = requested.subscription();
        if (StreamOptions.areIn(name)) {
            literals.isStored(
                    name,
                    checking(
                            completion,
                            stored -> completion.onDone(stored ? requested : StreamOptions.applyTo(requested))));
        } else if (!ForeignName.isForeign(name)) {
            completion.onDone(requested);
        } else if (spec.kind().isDurable() && !spec.name().isEmpty()) {
            catalog.durables(spec, completion.after(stored -> resolve(requested, stored, completion)));
        } else {
            resolve(requested, List.of(), completion);
        }
    }

    /** A durable subscription is replaced, and loses its messages, if it is opened on another topic than before. */
    private void resolve(
            ConsumerTarget requested, List<BrokerCatalog.Stored> stored, Completion<ConsumerTarget> completion) {
        DestinationName name = requested.name();
        SubscriptionSpec spec = requested.subscription();
        boolean interpreted = literals.interprets(name);
        if (stored.stream().anyMatch(each -> each.topic().equals(name))) {
            if (interpreted) {
                NameProblems.warn(name, LiteralNames.STORED);
            }
            completion.onDone(requested);
            return;
        }
        Optional<DestinationName> source = ForeignName.sourceOf(name, rules.syntax());
        boolean createdInterpreted = stored.stream().anyMatch(each -> source.equals(Optional.of(each.topic())));
        boolean coversLiteral = source.flatMap(TopicPattern::of)
                .filter(pattern -> pattern.matches(name.name()))
                .isPresent();
        Completion<Boolean> isLiteral = checking(completion, literal -> {
            if (literal) {
                completion.onDone(requested);
            } else {
                interpret(requested, completion.after(target -> requireUnused(spec, stored, target, completion)));
            }
        });
        if (!interpreted && createdInterpreted) {
            completion.onFailed(conflict(
                    spec,
                    "would lose its messages if " + name
                            + " were taken literally; remove the URL option routing=false, or unsubscribe first"));
        } else if (interpreted && !createdInterpreted && !coversLiteral) {
            literals.isStored(name, isLiteral);
        } else {
            isLiteral.onDone(!interpreted);
        }
    }

    private static void requireUnused(
            SubscriptionSpec spec,
            List<BrokerCatalog.Stored> stored,
            ConsumerTarget target,
            Completion<ConsumerTarget> completion) {
        for (BrokerCatalog.Stored each : stored) { // one partition would refuse, after the others have subscribed
            if (TopicPattern.isWildcardTopic(target.name())
                    && (each.kind() != spec.kind()
                            || (each.active() && !each.topic().equals(target.name())))) {
                completion.onFailed(conflict(spec, "is in use on " + each.topic() + " as " + each.kind()));
                return;
            }
        }
        completion.onDone(target);
    }

    private static Failure conflict(SubscriptionSpec spec, String problem) {
        return Failure.refused(ErrorCode.SUBSCRIPTION_CONFLICT, "subscription \"" + spec.name() + "\" " + problem);
    }

    private void interpret(ConsumerTarget requested, Completion<ConsumerTarget> completion)
            throws InvalidNameException {
        ForeignName name = ForeignName.parse(requested.name(), rules.syntax());
        ConsumerTarget target = name.options().applyTo(requested);
        if (target.subscription().noLocal()
                && rules.sharedLink()
                && target.subscription().clientId().isEmpty()) {
            throw NameProblems.unsupported(requested.name(), "noLocal requires sharedLink=false");
        }
        if (name.address().isEmpty()) {
            completion.onDone(target.on(name.source()));
        } else {
            qualified.forConsumer(name, target, completion);
        }
    }
}
