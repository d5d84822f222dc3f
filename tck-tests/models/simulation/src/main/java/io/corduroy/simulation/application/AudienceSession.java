package io.corduroy.simulation.application;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;

/** Creates one durable subscription of an {@link Audience}, consumes while that is online, and may delete it. */
final class AudienceSession extends ConsumingSession {
    private static final long RETRY_US = 200_000;

    /** After the faults, the offline subscriptions return one by one, the oldest first. */
    private static final long RETURN_INTERVAL_US = 2_000;

    private final Audience audience;
    private final Audience.Member member;
    private final ConsumerSlot slot;
    private final SubscriptionSpec spec;
    private long alarmUs = Long.MAX_VALUE;

    AudienceSession(SimulatedClient client, SessionPlan plan, ConsumerPlan consumer, Audience audience) {
        super(client, plan, List.of(consumer));
        this.audience = audience;
        member = audience.member(consumer.name());
        slot = firstSlot();
        spec = new SubscriptionSpec(consumer.kind(), client.config.clientId(), consumer.name(), false);
    }

    @Override
    void onOpened() {
        if (member.rank < 0) {
            audience.onCreated(member);
            client.ledger.totals().count(member.offline ? "offline subscriptions" : "online subscriptions");
        }
    }

    @Override
    void step() {
        if (!isCalm() && client.world.nowUs() >= member.changeUs) {
            change();
        }
        if (!isCalm() && member.changeUs != Long.MAX_VALUE && member.changeUs != alarmUs) {
            alarmUs = member.changeUs;
            client.world.after(alarmUs - client.world.nowUs(), this::wake);
        }
        if (!member.offline && !member.ended) {
            super.step();
        } else if (!held.isEmpty()) {
            settle();
        } else if (!slot.isVacant()) {
            slot.close();
        } else if (member.ended) {
            unsubscribe();
        } else if (isCalm()) {
            member.offline = false;
            await();
            client.world.after(member.rank * RETURN_INTERVAL_US, this::proceed);
        }
    }

    private void change() {
        if (member.doomed) {
            member.ended = true;
            member.changeUs = Long.MAX_VALUE;
            client.ledger.ended(slot.durableSubscription());
        } else {
            member.offline = !member.offline;
            client.ledger.totals().count("subscribers that came or went");
            audience.planChange(member);
        }
    }

    private void unsubscribe() {
        if (member.deleted || !isIdle()) {
            return;
        }
        await();
        client.engine.unsubscribe(spec, Completion.of(done -> onDeleted(), failure -> {
            if (failure.code() == ErrorCode.SUBSCRIPTION_UNKNOWN) { // an earlier attempt has deleted it
                onDeleted();
            } else {
                client.world.after(RETRY_US, this::proceed);
            }
        }));
    }

    private void onDeleted() {
        member.deleted = true;
        client.ledger.totals().count("subscriptions deleted");
        proceed();
    }
}
