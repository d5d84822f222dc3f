package io.corduroy.openwire;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.GatewayConnection;
import io.corduroy.gateway.GatewayCredentials;
import io.corduroy.gateway.LoginRequest;
import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.Id;
import io.corduroy.openwire.wire.Negotiation;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.text.Printable;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.RefusalLog;
import io.corduroy.transport.codec.MalformedFrameException;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Negotiation, heartbeats and login. A socket has one connection at a time; resource adapters log in repeatedly. */
final class OpenWireSocket implements LinkHandler<Command>, GatewayConnection.Listener {

    private final Gateway gateway;
    private final Command.WireFormatInfo offer;

    private final ProcessConnections siblings;
    private final RefusalLog refusals;
    private final Link<Command> link;
    private @Nullable OpenWireReplyWriter replies;
    private @Nullable GatewayConnection connection;
    private @Nullable OpenWireCommandHandler commands;
    private String product = "";
    private boolean dismissed;
    private boolean faultTolerant;

    /** Reading is paused meanwhile, but the previous connection or a disconnect can resume it. */
    private boolean loggingIn;

    OpenWireSocket(
            Gateway gateway,
            Command.WireFormatInfo offer,
            ProcessConnections siblings,
            RefusalLog refusals,
            Link<Command> link) {
        this.gateway = gateway;
        this.offer = offer;

        this.siblings = siblings;
        this.refusals = refusals;
        this.link = link;
    }

    @Override
    public void onOpen(Link<Command> opened) {
        OpenWireTrace.send(link, offer);
        awaitLogin();
    }

    private void awaitLogin() {
        gateway.awaitedLogins.add(link, reason -> refuse(ErrorCode.RESOURCE_EXHAUSTED, new JMSException(reason)));
    }

    @Override
    public void onFrame(Link<Command> from, Command command) {
        OpenWireTrace.onReceived(link, command);
        if (replies == null) {
            negotiate(command);
        } else if (command instanceof Command.KeepAliveInfo heartbeat) {
            if (heartbeat.echoRequired()) {
                onIdle(link);
            } else if (commands != null) {
                commands.onHeartbeat();
            }
        } else if (command instanceof Command.ShutdownInfo) {
            link.close("the client has closed the connection");
        } else if (command instanceof Command.ConnectionControl) {
            replies.succeed(command);
        } else if (dismissed && (commands == null || !(command instanceof Command.MessageAck))) {
            return; // a failover client repeats it
        } else if (commands == null) {
            logIn(command, replies);
        } else if (command instanceof Command.RemoveInfo remove && remove.objectId() instanceof Id.ConnectionId) {
            commands.closeConsumers(remove.lastDeliveredSequenceId());
            logOut(replies.to(command));
            awaitLogin();
        } else {
            commands.execute(command);
        }
    }

    /** Each socket has its own broker ID: a branch cannot be joined from a connection that may be on another node. */
    private void negotiate(Command command) {
        try {
            if (!(command instanceof Command.WireFormatInfo client)) {
                throw new MalformedFrameException("the first frame is not WireFormatInfo");
            }
            Negotiation agreed = Negotiation.of(offer, client);
            replies = new OpenWireReplyWriter(link, agreed, offer.maxFrameBytes(), refusals);
            product = LoginRequest.productOf(client.providerName(), client.providerVersion());
            link.setReadIdle(agreed.readIdleMs());
            if (agreed.writeIdleMs() > 0) {
                link.lowerWriteIdle(agreed.writeIdleMs());
            }
            OpenWireTrace.send(link, new Command.BrokerInfo("ID:corduroy-" + UUID.randomUUID(), "", "corduroy"));
        } catch (MalformedFrameException e) {
            refuse(CloseReason.Kind.PROTOCOL_ERROR, new JMSException(e.getMessage()));
        }
    }

    private void logIn(Command command, OpenWireReplyWriter client) {
        if (command instanceof Command.Unsupported
                || (command instanceof Command.ConnectionInfo info && info.network())) {
            refuse(
                    CloseReason.Kind.PROTOCOL_ERROR,
                    OpenWireReplyWriter.unsupported("a network of brokers", "use a cluster, or \"corduroy migrate\""));
        } else if (command instanceof Command.ConnectionInfo info && !loggingIn) {
            loggingIn = true;
            link.pauseReading();
            faultTolerant = info.faultTolerant();
            open(info, client);
        } else {
            refuse(
                    CloseReason.Kind.PROTOCOL_ERROR,
                    new JMSException(command.getClass().getSimpleName() + " came before the login"));
        }
    }

    private void open(Command.ConnectionInfo info, OpenWireReplyWriter client) {
        LoginRequest login = new LoginRequest(
                new GatewayCredentials(
                        gateway, link, Objects.toString(info.userName(), ""), Objects.toString(info.password(), "")),
                Objects.toString(info.clientId(), ""),
                product,
                info.connectionId().value(),
                info.failoverReconnect());
        GatewayConnection opening = new GatewayConnection(gateway, link, login, this);
        connection = opening;
        opening.open(Completion.of(
                done -> {
                    if (!link.isOpen()) {
                        return;
                    }
                    loggingIn = false;
                    gateway.awaitedLogins.remove(link);
                    commands = new OpenWireCommandHandler(gateway, siblings, opening, client, info);
                    link.raiseFrameLimit();
                    client.succeed(info);
                    link.resumeReading();
                },
                failure -> {
                    loggingIn = false;
                    logOut(Completion.ignored());
                    if (faultTolerant && (failure.code().passes() || failure.kind() != Failure.Kind.REFUSED)) {
                        link.close(failure.text()); // the client tries the next node
                    } else if (info.failoverReconnect()) { // nobody waits for the response
                        refuse(failure.code(), JmsExceptions.of(failure));
                    } else {
                        client.fail(info, JmsExceptions.of(failure));
                        link.resumeReading();
                    }
                }));
    }

    private void logOut(Completion<Nothing> completion) {
        if (commands != null) {
            commands.onEnded();
            commands = null;
        }
        if (connection == null) {
            completion.onDone(Nothing.NOTHING);
        } else {
            connection.close(completion);
        }
    }

    /** The client goes on with its prefetch until the socket closes, so acknowledgments are taken to the last. */
    @Override
    public void onDismissed(Failure why) {
        dismissed = true;
        GatewayConnection leaving = Objects.requireNonNull(connection);
        leaving.whenIdle(() -> link.closeAfterQueued(why.text()));
    }

    private void refuse(Enum<?> cause, JMSException reason) {
        String text = Printable.line(String.valueOf(reason.getMessage()));
        refusals.refused(link.peer(), cause, text);
        if (replies == null) {
            link.close(text);
        } else {
            OpenWireTrace.closeAfter(link, replies.errorOf(reason), text);
        }
    }

    @Override
    public void onFailed(Failure failure) {
        if (faultTolerant && OpenWireReplyWriter.isOfConnection(failure)) {
            link.close(failure.text());
        } else {
            refuse(failure.code(), JmsExceptions.of(failure));
        }
    }

    /** A failover client has chosen to continue through interruptions, and Classic does not tell it either. */
    @Override
    public void onGap(List<DestinationName> destinations, String cause) {
        if (replies != null && !faultTolerant) {
            OpenWireTrace.send(link, replies.errorOf(JmsExceptions.ofGap(destinations, cause)));
        }
    }

    @Override
    public void onWritable(Link<Command> writable) {
        if (connection != null) {
            connection.onWritable();
        }
    }

    @Override
    public void onIdle(Link<Command> idle) {
        if (replies != null) {
            OpenWireTrace.send(link, new Command.KeepAliveInfo(false));
        }
    }

    @Override
    public boolean drainsOnDisconnect() {
        return commands != null;
    }

    @Override
    public void onFault(Link<Command> faulty, CloseReason reason) {
        if (reason.kind() == CloseReason.Kind.PROTOCOL_ERROR) {
            refuse(reason.kind(), new JMSException(reason.text()));
        } else {
            refusals.refused(link.peer(), reason.kind(), reason.text());
        }
    }

    @Override
    public void onClosed(Link<Command> closed, CloseReason reason) {
        gateway.awaitedLogins.remove(link);
        if (connection != null) {
            connection.onSocketClosed(reason);
        }
        if (dismissed && commands != null) {
            commands.closeConsumers(OpenWireConsumer.UNREPORTED);
        }
        logOut(Completion.ignored());
    }
}
