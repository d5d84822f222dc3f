package io.corduroy.server.link;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.KeptCommand;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.access.UserQuota;
import io.corduroy.server.partition.ClientLogin;
import io.corduroy.server.partition.ClientPort;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.server.partition.PartitionAcceptor;
import io.corduroy.transport.Link;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The partitions that an accepted client is attached to. Routes its commands to them. Owned by the link's loop. */
final class PartitionAttachments {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionAttachments.class);

    private final ServerLink owner;
    private final Link<Frame> link;
    private final ReadingPauses pauses;
    private final LinkContext context;
    private final ClientLogin client;
    private final LinkQuota quota;
    private final AdminFrames admin;
    private final CommandHandoff handover;
    private final @Nullable RequestWindow window;
    private final UnawaitedResponses unawaited = new UnawaitedResponses();
    /** Partitions that have detached the client; commands that it sent before learning this are dropped. */
    private final BitSet left = new BitSet();
    /** By partition. */
    private @Nullable AttachedPort[] attached;

    private int farewellsMissing;

    PartitionAttachments(
            ServerLink owner,
            LinkContext context,
            ClientLogin client,
            UserQuota quota,
            AdminEndpoint admin,
            ClientRegistry registry) {
        this.owner = owner;
        this.link = owner.link();
        this.pauses = owner.pauses();
        this.context = context;
        this.client = client;
        this.quota = new LinkQuota(quota, owner);
        this.admin = new AdminFrames(admin, context.codec(), client, link, this::respond);
        this.handover = new CommandHandoff(
                client.instance(),
                pauses,
                link.loop(),
                registry.handoffRoomBytes,
                owner.gateway().isPresent() && !owner.isTcp() ? registry.handoffOf(link.loop()) : null);
        this.window = owner.isTcp() ? new RequestWindow(pauses) : null;
        this.attached = new @Nullable AttachedPort[context.partitions().size() + 1];
    }

    void onCommand(ClientFrame.Command command) {
        int number = command.partition();
        if (window != null) {
            window.onCommand(command);
        }
        if (command instanceof ClientFrame.Admin request && admin.handle(request)) {
            return;
        }
        if (command instanceof ClientFrame.Attach attach && context.isNotYetActive(number)) {
            left.set(number); // the client may have a newer image than this node
            owner.send(new ServerFrame.Failed(
                    number,
                    attach.requestId(),
                    ErrorCode.NOT_LEADER,
                    "partition " + number + " is not active on this node"));
            return;
        }
        if (number < 1 || number > context.partitions().size()) {
            owner.refuseNow(
                    ErrorCode.PROTOCOL,
                    "partition " + number + ": this node has 1 to "
                            + context.partitions().size());
            return;
        }
        if (number >= attached.length) {
            attached = Arrays.copyOf(attached, number + 1);
        }
        PartitionAcceptor target = context.partitions().get(number - 1);
        if (command instanceof ClientFrame.Attach attach) {
            attach(new AttachedPort(target, attach.requestId()));
        }
        if (attached[number] == null) {
            if (window != null) {
                window.onDetached(number);
            }
            if (!left.get(number)) {
                owner.refuseNow(ErrorCode.PROTOCOL, ServerLink.name(command) + " before Attach to partition " + number);
            }
            return;
        }
        quota.onCommand(command);
        unawaited.onCommand(command);
        if (target.loop().inLoop()) {
            target.execute(client.instance(), command);
        } else {
            ClientFrame.Command kept = owner.isTcp() ? KeptCommand.copyOf(command) : command;
            handover.add(target, kept, context.codec().sizeOf(kept));
        }
    }

    /** Replaces any earlier port: the client may have moved to another node and back without detaching. */
    private void attach(AttachedPort port) {
        int number = port.target.number();
        AttachedPort before = attached[number];
        if (before != null) {
            before.disconnect(false);
        }
        attached[number] = port;
        left.clear(number);
        onLoopOf(port.target, () -> port.target.connect(client, port));
    }

    void onTurnEnd() {
        handover.endBurst();
    }

    void onWritable() {
        for (AttachedPort port : ports()) {
            onLoopOf(port.target, () -> port.target.onWritable(client.instance()));
        }
    }

    /** Detaches after Bye, and closes the link once every partition has responded to all earlier commands. */
    void leave() {
        farewellsMissing = ports().size();
        disconnect(true);
        closeWhenAllSaidFarewell();
    }

    /** Detaches from each partition, once. */
    void disconnect(boolean orderly) {
        quota.release();
        handover.flush();
        ports().forEach(port -> port.disconnect(orderly));
    }

    private void closeWhenAllSaidFarewell() {
        if (farewellsMissing == 0) {
            owner.closeAfterBye();
        }
    }

    private void onLoopOf(PartitionAcceptor target, Runnable task) {
        handover.flush();
        LoopTasks.run(target.loop(), task);
    }

    /** The client's attachment to one partition, which calls it from its own loop. */
    private final class AttachedPort implements ClientPort {
        private final PartitionAcceptor target;
        private final long requestId;
        /** The client has sent Bye, and the partition has not completed it yet. */
        private boolean owesFarewell;

        AttachedPort(PartitionAcceptor target, long requestId) {
            this.target = target;
            this.requestId = requestId;
        }

        @Override
        public void send(ServerFrame frame) {
            if (unawaited.contains(frame)) {
                owner.sendSoon(frame);
            } else {
                respond(frame);
            }
            if (frame instanceof ServerFrame.Deliver
                    || frame instanceof ServerFrame.Chunk
                    || frame instanceof ServerFrame.Fetched) {
                link.dispatchRoom().onDispatched();
            }
        }

        @Override
        public boolean isWritable() {
            return link.isWritable();
        }

        @Override
        public boolean hasRoomFor(int bytes, boolean chunk) {
            return chunk
                    ? link.dispatchRoom().admitsBody(bytes)
                    : link.dispatchRoom().admits(bytes);
        }

        @Override
        public void pauseReading(int partition) {
            owner.onLoop(() -> {
                if (isHere()) {
                    pauses.add(partition);
                }
            });
        }

        @Override
        public void resumeReading(int partition) {
            owner.onLoop(() -> {
                if (isHere()) {
                    pauses.remove(partition);
                }
            });
        }

        @Override
        public void refuse(ErrorCode code, String reason) {
            owner.onLoop(() -> {
                if (owesFarewell) {
                    onFarewellNow();
                } else if (isHere() && code.passes()) {
                    sendAway(code, reason);
                } else if (isHere()) {
                    owner.refuseNow(code, reason);
                }
            });
        }

        private boolean isHere() {
            return attached[target.number()] == this;
        }

        /** Detaches the client with a transient error, which follows the partition's earlier frames. */
        private void sendAway(ErrorCode code, String reason) {
            LOG.debug("client detached: client={} partition={} reason={}", owner.describe(), target.number(), reason);
            disconnect(false);
            left.set(target.number());
            owner.send(new ServerFrame.Failed(target.number(), requestId, code, reason));
            pauses.remove(target.number());
        }

        void disconnect(boolean orderly) {
            attached[target.number()] = null;
            if (window != null) {
                window.onDetached(target.number());
            }
            owesFarewell = orderly;
            onLoopOf(target, () -> target.disconnect(client.instance(), this, orderly));
        }

        @Override
        public void onFarewell(int partition) {
            owner.onLoop(this::onFarewellNow);
        }

        private void onFarewellNow() {
            if (owesFarewell) {
                owesFarewell = false;
                farewellsMissing--;
                closeWhenAllSaidFarewell();
            }
        }
    }

    /** Any thread. */
    private void respond(ServerFrame frame) {
        owner.send(frame);
        if (window != null && window.mayAwait(frame)) {
            owner.onLoop(() -> window.onResponse(frame.partition(), frame.requestId()));
        }
    }

    private List<AttachedPort> ports() {
        List<AttachedPort> ports = new ArrayList<>();
        for (AttachedPort port : attached) {
            if (port != null) {
                ports.add(port);
            }
        }
        return ports;
    }
}
