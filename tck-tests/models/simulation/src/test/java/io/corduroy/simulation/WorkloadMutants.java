package io.corduroy.simulation;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupReader;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.protocol.group.NamedBytes;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.simulation.node.Mutant;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Nodes that break a rule of virtual topics, consumer groups or authorization. */
final class WorkloadMutants {
    private WorkloadMutants() {}

    /** Confirms a binding without creating it. */
    static Mutant forgetsBindings() {
        return responding(command -> command instanceof ClientFrame.OpenConsumer open
                        && VirtualQueue.boundBy(open.subscription()).isPresent()
                ? Optional.of(new ServerFrame.Done(open.partition(), open.requestId()))
                : Optional.empty());
    }

    /** Leaves the topics of a new pattern where they are. */
    static Mutant gathersNothing() {
        return responding(command -> command instanceof ClientFrame.GatherTopics gather
                ? Optional.of(new ServerFrame.Done(gather.partition(), gather.requestId()))
                : Optional.empty());
    }

    /** Deletes idle destinations while clients still have their IDs. */
    static Mutant letsClientsKeepIdleIds() {
        return new Mutant() {
            @Override
            public void onFrame(ServerFrame frame, Consumer<ServerFrame> client) {
                client.accept(
                        frame instanceof ServerFrame.ForgetDestinations forget
                                ? new ServerFrame.ForgetDestinations(forget.partition(), forget.round(), List.of())
                                : frame);
            }
        };
    }

    /** Deletes an idle destination although a client has responded that a send to it is queued. */
    static Mutant overlooksQueuedSends() {
        return responding(command -> command instanceof ClientFrame.OpenDestination open
                        && !open.create()
                        && open.destination().name().startsWith("brief ")
                ? Optional.of(new ServerFrame.Done(open.partition(), open.requestId()))
                : Optional.empty());
    }

    /** Confirms some commits without storing them. */
    static Mutant forgetsCommittedOffsets() {
        ByteBuffer success = GroupWriter.encode(GroupResponse.of(GroupError.NONE));
        return responding(command -> command instanceof ClientFrame.GroupCall call
                        && call.requestId() % 3 == 0
                        && new GroupReader(call.request().slice()).request().operation()
                                == GroupRequest.Operation.COMMIT
                ? Optional.of(new ServerFrame.GroupReply(call.partition(), call.requestId(), success.slice()))
                : Optional.empty());
    }

    static Mutant givesEveryMemberTheFirstAssignment() {
        return new Mutant() {
            @Override
            public void onCommand(
                    ClientFrame.Command command,
                    Consumer<ClientFrame.Command> partition,
                    Consumer<ServerFrame> client) {
                if (!(command instanceof ClientFrame.GroupCall call)) {
                    partition.accept(command);
                    return;
                }
                GroupRequest request = new GroupReader(call.request().slice()).request();
                List<NamedBytes> same = request.assignments().stream()
                        .map(each -> new NamedBytes(
                                each.name(), request.assignments().get(0).bytes()))
                        .toList();
                partition.accept(new ClientFrame.GroupCall(
                        call.partition(), call.requestId(), GroupWriter.encode(request.withAssignments(same))));
            }
        };
    }

    /** Confirms a command without running it. */
    static Mutant ignores(AdminVerb verb) {
        return responding(command ->
                command instanceof ClientFrame.Admin admin && admin.verb().equals(verb.key())
                        ? Optional.of(new ServerFrame.Rows(admin.partition(), admin.requestId(), List.of()))
                        : Optional.empty());
    }

    private static Mutant responding(Function<ClientFrame.Command, Optional<ServerFrame>> instead) {
        return new Mutant() {
            @Override
            public void onCommand(
                    ClientFrame.Command command,
                    Consumer<ClientFrame.Command> partition,
                    Consumer<ServerFrame> client) {
                instead.apply(command).ifPresentOrElse(client, () -> partition.accept(command));
            }
        };
    }
}
