package io.corduroy.server.partition;

import io.corduroy.protocol.ClientInstanceId;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.frame.ClientFrame.Command;
import io.corduroy.protocol.frame.KeptCommand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Clients that have come for a partition while nobody is known to lead it: in a moment it is this node, or another one to which they can be sent. Sent away at once they would
 * come back at once.
 */
final class WaitingRoom {
    private static final int MOST_COMMANDS = 8;

    private final Map<ClientInstanceId, Visitor> visitors = new LinkedHashMap<>();

    /** Who waits, and what it has said already. */
    record Visitor(ClientLogin client, ClientPort port, List<Command> commands) {}

    void enter(ClientLogin client, ClientPort port) {
        visitors.put(client.instance(), new Visitor(client, port, new ArrayList<>()));
    }

    /** Keeps a command if the client waits; returns whether it does. */
    boolean take(ClientInstanceId client, Command command) {
        Visitor visitor = visitors.get(client);
        if (visitor == null) {
            return false;
        }
        if (visitor.commands().size() == MOST_COMMANDS) { // ours say nothing before they are answered
            visitors.remove(client);
            visitor.port().refuse(ErrorCode.PROTOCOL, "too many requests before the response to Attach");
        } else {
            visitor.commands().add(KeptCommand.copyOf(command));
        }
        return true;
    }

    /** A client goes; returns whether it was here, with that link. */
    boolean leave(ClientInstanceId client, ClientPort port) {
        Visitor visitor = visitors.get(client);
        return visitor != null && visitor.port() == port && visitors.remove(client, visitor);
    }

    boolean isEmpty() {
        return visitors.isEmpty();
    }

    /** Everybody can go in now. */
    List<Visitor> letIn() {
        List<Visitor> all = List.copyOf(visitors.values());
        visitors.clear();
        return all;
    }

    void sendAway(String why) {
        List<Visitor> all = List.copyOf(visitors.values());
        visitors.clear();
        all.forEach(visitor -> visitor.port().refuse(ErrorCode.NOT_LEADER, why));
    }
}
