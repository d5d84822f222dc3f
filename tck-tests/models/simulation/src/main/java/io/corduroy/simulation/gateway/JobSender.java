package io.corduroy.simulation.gateway;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends jobs in bursts, and repeats an unconfirmed one after a reconnect. Each sender keeps to one queue partition. */
final class JobSender extends ClassicClient {
    private final int number;
    private int left;
    private Jobs.@Nullable Job unconfirmed;

    JobSender(GatewayWorkload run, int number) {
        super(run, "sender-" + number);
        this.number = number;
        left = chance.between(5, 25);
    }

    @Override
    void onLoggedIn() {
        if (unconfirmed == null && (left == 0 || run.isEnding())) {
            close(-1, true);
            return;
        }
        Jobs.Job job = unconfirmed != null ? unconfirmed : run.jobs.create(number, chance.oneIn(4) ? 9 : 4);
        unconfirmed = job;
        must(id -> send(id, GatewayWorkload.QUEUE, job.number, job.priority, null), () -> {
            run.jobs.onConfirmed(job);
            unconfirmed = null;
            left--;
            after(chance.between(0, chance.pick(List.of(0L, 0L, 10_000L, 2_000_000L))), this::onLoggedIn);
        });
    }
}
