package io.corduroy.broker.replay;

import io.corduroy.broker.delivery.DeliveryPort;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.log.PartitionLog;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.ErrorCode;
import java.util.function.Consumer;

/** Rewind, fork and trace on the leader of a partition. */
public final class ReplayService implements LeaderTask {
    private static final int MAX_REQUESTS = 256;

    private final LogWork work;
    private final ReplayRunner runner;
    private int requests;

    public ReplayService(
            PartitionState state, Journal journal, Dispatcher dispatcher, DeliveryPort port, PartitionLog log) {
        work = new LogWork(state, journal, dispatcher, port, log);
        runner = new ReplayRunner(work);
        state.traceIndex().zones().watch(log::segments);
    }

    /** Rewinds a subscription, or forks its queue. */
    public void replay(AdminRequest request, Subscription subscription, ReplayResponse response) {
        admit(response, counted -> new ReplayRequest(work, runner, request, subscription, counted).run());
    }

    /** Responds with the events of a message on this partition. */
    public void trace(AdminRequest request, ReplayResponse response) {
        String id = request.required(AdminArgument.MESSAGE_ID);
        admit(response, counted -> work.journal.whenApplied(new MessageTrace(work, id, counted)::start));
    }

    private void admit(ReplayResponse response, Consumer<ReplayResponse> start) {
        if (requests == MAX_REQUESTS) {
            response.failure()
                    .accept(
                            ErrorCode.RESOURCE_EXHAUSTED,
                            MAX_REQUESTS + " rewinds, forks and traces are running on this partition; retry later");
            return;
        }
        requests++;
        start.accept(new ReplayResponse(
                response.rows().andThen(rows -> requests--), response.failure().andThen((code, text) -> requests--)));
    }

    @Override
    public boolean run(Conditions conditions) {
        if (!conditions.isPagingBehind() && !work.state.retention().isEnding()) {
            runner.run();
        }
        boolean more = work.run();
        return work.dispatcher.replayWaits.resume() || more;
    }
}
