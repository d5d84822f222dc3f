package io.corduroy.server.partition;

import io.corduroy.broker.port.ClientIdentity;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.access.NodeAccess;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The clients that are attached to a partition: passes their commands to the engine, and its frames back. Owned by the partition's loop. */
final class PartitionClients {
    final ParkedClients waiting;

    private final int number;
    private final EngineTurns turns;
    private final NodeAccess access;
    private final BackupHold backupHold;
    private final SendTimer sends;
    private final Map<ClientInstanceId, ClientPort> ports = new HashMap<>();
    private final Set<ClientInstanceId> pausedClients = new HashSet<>();
    private boolean commandsPaused;

    PartitionClients(int number, EngineTurns turns, NodeAccess access, BackupHold backupHold, SendTimer sends) {
        this.number = number;
        this.turns = turns;
        this.access = access;
        this.backupHold = backupHold;
        this.sends = sends;
        this.waiting = new ParkedClients(number, turns.loop);
    }

    void connect(ClientLogin client, ClientPort port) {
        if (turns.failure() == null && !turns.role.isServing()) {
            waiting.enter(client, port);
            return;
        }
        if (turns.isFenced() && !client.instance().isInternal()) {
            port.refuse(ErrorCode.NOT_LEADER, NodeFence.REFUSAL);
            return;
        }
        if (turns.engine != null && !turns.engine.admits(client.instance(), client.verifiedUser())) {
            port.refuse(ErrorCode.NOT_AUTHORIZED, "this connection belongs to another user");
            return;
        }
        ports.put(client.instance(), port);
        if (commandsPaused || pausedClients.contains(client.instance())) {
            port.pauseReading(number);
        }
        ClientIdentity info = new ClientIdentity(
                client.resumable(),
                client.clientId(),
                client.verifiedUser(),
                client.userIdRequired(),
                client.protocolVersion(),
                access.subjectOf(client.identity()));
        turns.guarded(running -> running.onConnected(client.instance(), info));
    }

    /** Attaches the waiting clients, now that this node leads. */
    void connectWaiting() {
        for (ParkedClients.Visitor visitor : waiting.removeAll()) {
            connect(visitor.client(), visitor.port());
            visitor.commands().forEach(command -> execute(visitor.client().instance(), command));
        }
    }

    void execute(ClientInstanceId client, ClientFrame.Command command) {
        if (!waiting.isEmpty() && waiting.take(client, command)) {
            return;
        }
        if (turns.failure() != null) {
            ClientPort port = ports.get(client);
            if (port != null) {
                FailedPartition.reject(command, port);
            }
            return;
        }
        if (turns.isFenced() && !onlyLooks(client, command)) {
            detach(client, NodeFence.REFUSAL);
            return;
        }
        if (command instanceof ClientFrame.Send send) {
            sends.onSend(send.producer(), send.sequence(), turns.loop.nowNs());
        } else if (command instanceof ClientFrame.SendRun run) {
            long nowNs = turns.loop.nowNs();
            run.sends().forEach(send -> sends.onSend(send.producer(), send.sequence(), nowNs));
        }
        turns.guarded(running -> running.onCommand(client, command, turns.clock.wallClockMs()));
    }

    /** The node's own clients may look at a fenced partition: the console does, and so does the check of a mirror's rights. */
    private static boolean onlyLooks(ClientInstanceId client, ClientFrame.Command command) {
        return client.isInternal()
                && (command instanceof ClientFrame.Attach
                        || command instanceof ClientFrame.Resumed
                        || (command instanceof ClientFrame.Admin admin
                                && AdminVerb.find(admin.verb())
                                        .filter(AdminVerb::isReadOnly)
                                        .isPresent()));
    }

    /** Sends all clients away although this engine goes on leading. They keep their state, as after a lost link. */
    void detachAll(String reason) {
        new TreeSet<>(ports.keySet()).forEach(client -> detach(client, reason));
    }

    private void detach(ClientInstanceId client, String reason) {
        ClientPort port = ports.remove(client);
        if (port != null) {
            backupHold.emit(() -> port.refuse(ErrorCode.NOT_LEADER, reason));
            turns.guarded(running -> running.onDisconnected(client, false, turns.clock.wallClockMs()));
        }
    }

    void disconnect(ClientInstanceId client, ClientPort port, boolean orderly) {
        if (waiting.leave(client, port) || turns.failure() != null) {
            ports.remove(client, port);
            if (orderly) {
                port.onFarewell(number);
            }
            return;
        }
        if (orderly) {
            // Its sessions end only after the responses to all its earlier commands.
            turns.whenConfirmed((running, task) -> running.whenDone(client, task), () -> leave(client, port));
        } else if (ports.remove(client, port)) { // otherwise it has already attached on a newer link
            turns.guarded(running -> running.onDisconnected(client, false, turns.clock.wallClockMs()));
        }
    }

    private void leave(ClientInstanceId client, ClientPort port) {
        if (ports.get(client) != port) {
            sayFarewell(port);
            return;
        }
        turns.guarded(
                running -> { // if the partition stops meanwhile, refuse() completes the Bye
                    running.onDisconnected(client, true, turns.clock.wallClockMs());
                    running.whenGone(client, () -> {
                        ports.remove(client, port);
                        sayFarewell(port);
                    });
                });
    }

    private void sayFarewell(ClientPort port) {
        backupHold.emit(() -> port.onFarewell(number));
    }

    void send(ClientInstanceId client, ServerFrame frame) {
        if (frame instanceof ServerFrame.SendConfirmed confirmed) {
            sends.onConfirmed(
                    confirmed.producer(), confirmed.firstSequence(), confirmed.lastSequence(), turns.loop.nowNs());
        } else if (frame instanceof ServerFrame.SendRejected rejected) {
            sends.release(rejected.producer(), rejected.sequence());
        }
        ClientPort port = ports.get(client);
        if (port != null && backupHold.isOn()) {
            backupHold.emit(() -> port.send(frame));
        } else if (port != null) {
            port.send(frame);
        }
    }

    boolean isWritable(ClientInstanceId client) {
        ClientPort port = ports.get(client);
        return port != null && port.isWritable();
    }

    boolean hasRoomFor(ClientInstanceId client, int bytes, boolean chunk) {
        ClientPort port = ports.get(client);
        return port != null && port.hasRoomFor(bytes, chunk);
    }

    void pauseCommands(boolean paused) {
        commandsPaused = paused;
        List.copyOf(ports.keySet()).forEach(this::updateReading);
    }

    void pauseCommands(ClientInstanceId client, boolean paused) {
        if (paused) {
            pausedClients.add(client);
        } else {
            pausedClients.remove(client);
        }
        updateReading(client);
    }

    private void updateReading(ClientInstanceId client) {
        ClientPort port = ports.get(client);
        if (port != null && (commandsPaused || pausedClients.contains(client))) {
            port.pauseReading(number);
        } else if (port != null) {
            port.resumeReading(number);
        }
    }

    void refuseAll(ErrorCode code, String reason) {
        backupHold.cancel(); // the refusal must follow all earlier frames
        List.copyOf(ports.values()).forEach(port -> port.refuse(code, reason));
    }

    /** Sends all clients to another leader, and drops the pauses of the former engine. */
    void redirectAll(String reason) {
        commandsPaused = false;
        pausedClients.clear();
        refuseAll(ErrorCode.NOT_LEADER, reason);
        ports.clear();
    }
}
