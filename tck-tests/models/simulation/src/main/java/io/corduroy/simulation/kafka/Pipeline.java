package io.corduroy.simulation.kafka;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupReader;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.protocol.group.NamedBytes;
import io.corduroy.simulation.records.Fetch;
import io.corduroy.simulation.records.Unit;
import io.corduroy.simulation.records.Write;
import io.corduroy.simulation.world.Chance;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Consume, transform, produce: each committed input must get one committed output. Either all processes share a
 * transactional ID, or each has its own and the group fences them (KIP-447).
 */
final class Pipeline {

    private static final String MEMBER = "processor";
    private static final long POLL_US = 300_000;

    private final KafkaStage stage;
    private final Topic input;
    private final Topic output;
    private final Chance ofIds;
    private final String group;
    private final Optional<TransactionalProducer.Id> sharedId;
    private final List<Life> running = new ArrayList<>();
    private int started;
    private boolean stopped;

    Pipeline(KafkaStage stage, Topic input, Topic output, Chance chance) {
        this.stage = stage;
        this.input = input;
        this.output = output;
        ofIds = chance;
        group = "processors " + chance.between(0, 99);
        sharedId = chance.oneIn(2) ? Optional.of(newId()) : Optional.empty();
    }

    private TransactionalProducer.Id newId() {
        return TransactionalProducer.Id.named(group + "/" + ++started, stage, ofIds);
    }

    void start(long delayUs) {
        stage.world.after(delayUs, () -> {
            if (!stopped) {
                Life life = new Life(sharedId.orElseGet(this::newId));
                running.add(life);
                life.producer.init(sharedId.isPresent() ? life::restore : life::join);
            }
        });
    }

    Optional<String> unfinished() {
        return input.models().stream()
                .flatMap(partition -> stage.model.unprocessed(partition).stream())
                .findFirst()
                .or(() -> running.stream()
                        .filter(life -> life.inTransaction)
                        .findFirst()
                        .map(life -> life.client.name + " is in a transaction"));
    }

    void stop() {
        stopped = true;
        List.copyOf(running).forEach(Life::end);
    }

    private final class Life extends Incarnation {
        private final Fetcher fetcher = new Fetcher(stage, client);
        private final long[] positions = new long[input.partitions.size()];
        private GroupMember member = GroupMember.NONE;
        private int generation = GroupRequest.NO_GENERATION;
        private int turn;
        private int emptyReads;
        boolean inTransaction;

        Life(TransactionalProducer.Id id) {
            super(Pipeline.this.stage, MEMBER, id);
        }

        @Override
        void startSuccessor(long delayUs) {
            start(delayUs);
        }

        @Override
        void onEnded() {
            running.remove(this);
        }

        /** As the group's one static member, which fences its predecessor. */
        void join() {
            List<NamedBytes> protocols = List.of(new NamedBytes("all", GroupMember.NO_BYTES));
            GroupMember self =
                    new GroupMember("", MEMBER, "c", "", "", 300_000, 1_500, protocols, GroupMember.NO_BYTES);
            call(GroupRequest.of(Operation.JOIN, group, generation, self).withProtocolType("simulated"), joined -> {
                generation = joined.group().generation();
                member = GroupMember.named(joined.memberId(), MEMBER);
                call(GroupRequest.of(Operation.SYNC, group, generation, member), synced -> restore());
            });
        }

        void restore() {
            inTransaction = false;
            fetchOffsets(Operation.FETCH_STABLE_OFFSETS, offsets -> {
                if (offsets.stream().anyMatch(each -> each.offset() == GroupOffset.UNSTABLE)) {
                    stage.count("offset fetches that must wait");
                    client.after(POLL_US, this::restore);
                    return;
                }
                Arrays.fill(positions, 0);
                offsets.forEach(each -> positions[each.partition()] = each.offset());
                poll();
            });
        }

        /** The metadata of an offset names its transaction. */
        private void fetchOffsets(Operation operation, Consumer<List<GroupOffset>> next) {
            call(GroupRequest.of(operation, group), response -> {
                for (GroupOffset each : response.group().offsets()) {
                    if (each.offset() >= 0) {
                        Unit unit = stage.model.unitOf(Integer.parseInt(each.metadata()));
                        unit.onSeen("the offset " + each.offset() + " of " + unit, client.name);
                    }
                }
                next.accept(response.group().offsets());
            });
        }

        private void poll() {
            inTransaction = false;
            Topic.Partition partition = input.partitions.get(turn++ % positions.length);
            fetcher.fetch(partition, true, positions[partition.index()], 0, fetch -> {
                positions[partition.index()] = fetch.next();
                if (fetch.entries().isEmpty()) {
                    client.after(
                            ++emptyReads % positions.length == 0 ? (stage.isCalm() ? 5 : 1) * POLL_US : 0, this::poll);
                    return;
                }
                List<Fetch.Entry> taken =
                        fetch.entries().subList(0, Math.min(fetch.entries().size(), 4 * Records.MAX_BATCH));
                positions[partition.index()] = taken.get(taken.size() - 1).offset() + 1;
                inTransaction = true;
                transform(producer.begin(), partition.index(), taken);
            });
        }

        private void transform(Unit unit, int partition, List<Fetch.Entry> inputs) {
            if (inputs.isEmpty()) {
                step(10, () -> sendOffsets(unit, partition));
                return;
            }
            int count = Math.min(inputs.size(), Records.MAX_BATCH);
            Topic.Partition target = chance.pick(output.partitions);
            producer.send(
                    target,
                    () -> inputs.subList(0, count).stream()
                            .map(each -> outputFor(each.write(), unit, target))
                            .toList(),
                    () -> step(() -> transform(unit, partition, inputs.subList(count, inputs.size()))),
                    () -> producer.abort(unit, this::restore));
        }

        private Write outputFor(Write source, Unit unit, Topic.Partition target) {
            Write write = stage.model.write(unit, target.model(), source.key, false);
            write.derivesFrom(source);
            return write;
        }

        private void sendOffsets(Unit unit, int partition) {
            GroupOffset offset = new GroupOffset(
                    input.name.name(), partition, "", positions[partition], String.valueOf(unit.number), 0);
            GroupRequest commit =
                    GroupRequest.of(Operation.COMMIT, group, generation, member).withOffsets(List.of(offset));
            producer.sendOffsets(commit, error -> {
                stage.count("transactional offsets with " + error);
                if (error != GroupError.NONE) {
                    onError(error, () -> sendOffsets(unit, partition), () -> producer.abort(unit, () -> die(0)));
                } else if (chance.oneIn(8)) {
                    fetchOffsets(Operation.FETCH_OFFSETS, ignored -> finish(unit));
                } else {
                    step(5, () -> finish(unit)); // a successor must wait for these offsets
                }
            });
        }

        private void finish(Unit unit) {
            if (!stage.isCalm() && chance.oneIn(5)) {
                producer.abort(unit, this::restore);
            } else {
                producer.commit(unit, chance.oneIn(4) ? this::restore : this::poll);
            }
        }

        private void call(GroupRequest request, Consumer<GroupResponse> next) {
            int log = stage.homeOf(GroupRequest.placementName(group));
            Runnable again = () -> call(request, next);
            client.request(
                    log,
                    id -> new ClientFrame.GroupCall(log, id, GroupWriter.encode(request)),
                    response -> stage.expect(client, response, ServerFrame.GroupReply.class, again, reply -> {
                        GroupResponse decoded = new GroupReader(Response.copy(reply.response())).response();
                        if (decoded.succeeded()) {
                            next.accept(decoded);
                        } else {
                            onError(decoded.error(), again, () -> die(0));
                        }
                    }));
        }

        private void onError(GroupError error, Runnable again, Runnable expelled) {
            switch (error) {
                case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE -> client.retry(again);
                case REBALANCE_IN_PROGRESS, ILLEGAL_GENERATION, UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID -> expelled.run();
                default -> stage.violated("a valid request of " + client.name + " got " + error);
            }
        }
    }
}
