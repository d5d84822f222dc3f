package io.corduroy.broker.admin;

import io.corduroy.broker.access.AuditLog;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.record.IdleSettings;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.value.SettingText;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes idle durable subscriptions one by one, with the operation of {@code subscription delete --if-idle}, which checks again. */
final class IdleSubscriptions {

    private static final Logger LOG = LoggerFactory.getLogger(IdleSubscriptions.class);
    /** The least that {@code if-idle} accepts. */
    private static final int MIN_IDLE_MS = 1_000;

    private static final int MAX_RETRY_MS = 60_000;

    private final PartitionContext context;
    private final IdleRules rules;
    private final Set<Subscription> due = new LinkedHashSet<>();
    private boolean deleting;

    IdleSubscriptions(PartitionContext context, IdleRules rules) {
        this.context = context;
        this.rules = rules;
    }

    void offer(Destination topic) {
        if (!topic.isQueue()
                && topic.name().queuePartition() == 0
                && context.shell().forwarder().isPresent()) {
            topic.subscriptions().stream().filter(this::isDue).forEach(due::add);
        }
    }

    private boolean isDue(Subscription subscription) {
        return subscription.isDurable()
                && !subscription.isDeleted()
                && !subscription.feedsQueue()
                && rules.idleMs(subscription) >= limitMs(subscription)
                && context.state().uses().nowMs() >= subscription.keptUntilMs();
    }

    private static long limitMs(Subscription subscription) {
        long configuredMs = subscription.destination().settings().subscriptionIdleMs();
        return configuredMs == 0 ? Long.MAX_VALUE : Math.max(MIN_IDLE_MS, configuredMs);
    }

    void run() {
        while (!deleting && !due.isEmpty()) {
            Subscription next = due.iterator().next();
            due.remove(next);
            if (isDue(next)) {
                delete(next);
            }
        }
    }

    private void delete(Subscription subscription) {
        Map<String, String> arguments =
                new TreeMap<>(UnsubscribeHandler.deletionOf(subscription).arguments());
        arguments.put(AdminArgument.IF_IDLE.key(), SettingText.formatDurationMs(limitMs(subscription)));
        arguments.put(AdminArgument.WITH_MESSAGES.key(), "true");
        String detail = subscription.describe() + " on "
                + subscription.destination().name() + " with " + subscription.depth() + " messages"
                + (IdleSettings.isDeletable(
                                subscription.destination().name(),
                                subscription.destination().settings())
                        ? ""
                        : " in its first partition");
        deleting = true;
        context.shell()
                .forwarder()
                .orElseThrow()
                .unsubscribe(
                        new AdminRequest(AdminVerb.SUBSCRIPTION_DELETE, arguments), context.partition(), "", reply -> {
                            deleting = false;
                            if (reply.failure().isEmpty()) {

                                AuditLog.record(
                                        AuditLog.Outcome.ALLOWED,
                                        "",
                                        DestinationSetting.SUBSCRIPTION_IDLE_TIME.key(),
                                        AdminVerb.SUBSCRIPTION_DELETE.key(),
                                        detail);
                            } else {
                                LOG.debug("idle subscription not deleted: {} reason={}", detail, reply.text());
                                subscription.keepUntil(
                                        context.state().uses().nowMs() + Math.min(MAX_RETRY_MS, limitMs(subscription)));
                            }
                            context.shell().continueSoon();
                        });
    }
}
