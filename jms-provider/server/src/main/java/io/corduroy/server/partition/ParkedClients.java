package io.corduroy.server.partition;

import io.corduroy.protocol.frame.ClientFrame.Command;
import io.corduroy.protocol.frame.KeptCommand;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.loop.Loop;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Parks clients while a partition has no known leader, until this node leads or can redirect them. Rejected clients
 * would retry at once. Owned by the partition's loop.
 */
final class ParkedClients {
    private static final int MOST_COMMANDS = 8;
    private static final int LONGEST_WAIT_MS = 2_000;

    private final int partition;
    private final Loop loop;
    private final Map<ClientInstanceId, Visitor> visitors = new LinkedHashMap<>();
    private boolean ledElsewhere;

    /** A parked client and its commands so far. */
    record Visitor(ClientLogin client, ClientPort port, List<Command> commands) {}

    ParkedClients(int partition, Loop loop) {
        this.partition = partition;
        this.loop = loop;
    }

    void onLeader(boolean isAnotherNode) {
        ledElsewhere = isAnotherNode;
        if (isAnotherNode) {
            rejectAll("another node leads partition " + partition);
        }
    }

    /** Parks a client, or redirects it if another node leads. */
    void enter(ClientLogin client, ClientPort port) {
        if (ledElsewhere) {
            port.refuse(ErrorCode.NOT_LEADER, "another node leads partition " + partition);
            return;
        }
        if (isEmpty()) {
            loop.schedule(LONGEST_WAIT_MS, () -> rejectAll("timed out waiting for a leader of partition " + partition));
        }
        visitors.put(client.instance(), new Visitor(client, port, new ArrayList<>()));
    }

    /** Queues a command if the client is parked; returns whether it was. */
    boolean take(ClientInstanceId client, Command command) {
        Visitor visitor = visitors.get(client);
        if (visitor == null) {
            return false;
        }
        if (visitor.commands().size() == MOST_COMMANDS) { // Corduroy's clients wait for the response to Attach
            visitors.remove(client);
            visitor.port().refuse(ErrorCode.PROTOCOL, "too many requests before the response to Attach");
        } else {
            visitor.commands().add(KeptCommand.copyOf(command));
        }
        return true;
    }

    /** Removes a client; returns whether it was parked with this port. */
    boolean leave(ClientInstanceId client, ClientPort port) {
        Visitor visitor = visitors.get(client);
        return visitor != null && visitor.port() == port && visitors.remove(client, visitor);
    }

    boolean isEmpty() {
        return visitors.isEmpty();
    }

    /** Removes and returns all parked clients. */
    List<Visitor> removeAll() {
        List<Visitor> all = List.copyOf(visitors.values());
        visitors.clear();
        return all;
    }

    private void rejectAll(String why) {
        removeAll().forEach(visitor -> visitor.port().refuse(ErrorCode.NOT_LEADER, why));
    }
}
