package io.corduroy.harness;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import org.apache.activemq.command.ActiveMQBytesMessage;
import org.apache.activemq.command.ActiveMQDestination;
import org.apache.activemq.command.ActiveMQMessage;
import org.apache.activemq.command.BrokerInfo;
import org.apache.activemq.command.Command;
import org.apache.activemq.command.ConnectionError;
import org.apache.activemq.command.ConnectionId;
import org.apache.activemq.command.ConnectionInfo;
import org.apache.activemq.command.ConsumerId;
import org.apache.activemq.command.ConsumerInfo;
import org.apache.activemq.command.ExceptionResponse;
import org.apache.activemq.command.MessageId;
import org.apache.activemq.command.ProducerId;
import org.apache.activemq.command.ProducerInfo;
import org.apache.activemq.command.Response;
import org.apache.activemq.command.SessionId;
import org.apache.activemq.command.SessionInfo;
import org.apache.activemq.command.TransactionId;
import org.apache.activemq.command.TransactionInfo;
import org.apache.activemq.command.WireFormatInfo;
import org.apache.activemq.command.XATransactionId;
import org.apache.activemq.openwire.OpenWireFormat;
import org.apache.activemq.openwire.OpenWireFormatFactory;
import org.apache.activemq.util.ByteSequence;

/** Sends OpenWire commands in any order, through Classic's codec. Needs {@code activemq-client}. */
public final class OpenWireClient implements AutoCloseable {
    private static final int TIMEOUT_MS = 60_000;

    private final Socket socket = new Socket();
    private final DataInputStream in;
    private final OpenWireFormat format;
    private final List<Command> skipped = new ArrayList<>();
    private final ConnectionId id = new ConnectionId("ID:" + UUID.randomUUID());
    private final SessionId session = new SessionId(id, 1);
    private int lastNumber;

    /** Connects and negotiates; an inactivity limit of 0 turns heartbeats off. */
    public OpenWireClient(InetSocketAddress address, int maxInactivityMs) throws IOException {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setReceiveBufferSize(64 << 10);
        socket.connect(address);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        OpenWireFormatFactory factory = new OpenWireFormatFactory();
        factory.setMaxInactivityDuration(maxInactivityMs);
        factory.setMaxFrameSizeEnabled(false);
        format = (OpenWireFormat) factory.createWireFormat();
        send(format.getPreferedWireFormatInfo());
        format.renegotiateWireFormat(next(WireFormatInfo.class));
        next(BrokerInfo.class);
    }

    /** Logs in anonymously and opens a session. */
    public OpenWireClient logIn() throws IOException {
        must(login());
        must(new SessionInfo(session));
        return this;
    }

    /** The connection ID in the commands that this client builds. */
    public ConnectionId id() {
        return id;
    }

    /** Builds a login with a unique client ID. */
    public ConnectionInfo login() {
        ConnectionInfo info = new ConnectionInfo(id);
        info.setClientId(id.getValue());
        return info;
    }

    /** Builds a consumer with a new ID. */
    public ConsumerInfo consumer(ActiveMQDestination from, int prefetch) {
        ConsumerInfo info = new ConsumerInfo(new ConsumerId(session, ++lastNumber));
        info.setDestination(from);
        info.setPrefetchSize(prefetch);
        return info;
    }

    /** Builds the producer of all messages. */
    public ProducerInfo producer(int windowBytes) {
        ProducerInfo info = new ProducerInfo(new ProducerId(session, 1));
        info.setWindowSize(windowBytes);
        return info;
    }

    /** Builds a persistent message of zeros. */
    public ActiveMQMessage message(ActiveMQDestination to, int bytes) {
        return message(new ActiveMQBytesMessage(), to, new byte[bytes]);
    }

    /** Fills in a persistent message. */
    public ActiveMQMessage message(ActiveMQMessage empty, ActiveMQDestination to, byte[] content) {
        empty.setProducerId(new ProducerId(session, 1));
        empty.setMessageId(new MessageId(empty.getProducerId(), ++lastNumber));
        empty.setDestination(to);
        empty.setPersistent(true);
        empty.setContent(new ByteSequence(content));
        return empty;
    }

    /** Builds a step of a transaction; the operations are those of {@link TransactionInfo}. */
    public TransactionInfo step(TransactionId transaction, int operation) {
        return new TransactionInfo(id, transaction, (byte) operation);
    }

    /** An XA branch of this client. */
    public XATransactionId branch(int number) {
        XATransactionId xid = new XATransactionId();
        xid.setGlobalTransactionId((id + ":" + number).getBytes(StandardCharsets.UTF_8));
        xid.setBranchQualifier(new byte[] {1});
        return xid;
    }

    /** Writes commands at once. Returns false if the connection is closed. */
    public boolean send(Command... commands) throws IOException {
        return write(encode(List.of(commands)));
    }

    private byte[] encode(List<Command> commands) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Command command : commands) {
            ByteSequence frame = format.marshal(command);
            all.write(frame.data, frame.offset, frame.length);
        }
        return all.toByteArray();
    }

    /** The same for any bytes. */
    public boolean write(byte[] bytes) throws IOException {
        try {
            socket.getOutputStream().write(bytes);
            return true;
        } catch (SocketException e) {
            return false;
        }
    }

    /** Waits for a command's response. Returns its error, that of a closed connection, or an empty string. */
    public String ask(Command command) throws IOException {
        send(requesting(command));
        return responseTo(command);
    }

    /** The same for the last of many commands. It reads while it writes, because their errors can fill the socket. */
    public String askLast(List<Command> commands) throws IOException {
        Command last = commands.get(commands.size() - 1);
        byte[] earlier = encode(commands.subList(0, commands.size() - 1));
        byte[] request = encode(List.of(requesting(last)));
        new Thread(new FutureTask<>(() -> write(earlier) && write(request))).start();
        return responseTo(last);
    }

    /** Skips a command's number, as a failover client does when it drops an acknowledgment. */
    public void loseCommand() {
        lastNumber++;
    }

    private Command requesting(Command command) {
        command.setCommandId(++lastNumber);
        command.setResponseRequired(true);
        return command;
    }

    private String responseTo(Command command) throws IOException {
        return find(each -> each instanceof Response response && response.getCorrelationId() == command.getCommandId())
                .map(each -> each instanceof ExceptionResponse failed
                        ? failed.getException().toString()
                        : "")
                .orElseGet(() -> "closed: " + lastError());
    }

    /** Waits for a command to succeed. */
    public void must(Command command) throws IOException {
        String error = ask(command);
        if (!error.isEmpty()) {
            throw new AssertionError(command.getClass().getSimpleName() + " failed: " + error);
        }
    }

    /** Waits for the next command of a type, and keeps the others. */
    public <C extends Command> C next(Class<C> type) throws IOException {
        return type.cast(find(type::isInstance).orElseThrow(() -> new EOFException("closed: " + lastError())));
    }

    /** Takes the commands of a type that other calls have read and kept. */
    public <C extends Command> List<C> take(Class<C> type) {
        List<C> found =
                skipped.stream().filter(type::isInstance).map(type::cast).toList();
        skipped.removeIf(type::isInstance);
        return found;
    }

    /** Waits until the server closes the connection, and returns the reason if it has sent one. */
    public String awaitClose() throws IOException {
        find(each -> false);
        return lastError();
    }

    private String lastError() {
        return take(ConnectionError.class).stream()
                .map(error -> error.getException().toString())
                .reduce("", (earlier, later) -> later);
    }

    private Optional<Command> find(Predicate<Command> wanted) throws IOException {
        long startNs = System.nanoTime();
        try {
            for (int i = 0; ; i++) {
                if (Duration.ofNanos(System.nanoTime() - startNs).toMillis()
                        > TIMEOUT_MS) { // heartbeats defeat the timeout of a read
                    throw new IOException("the awaited command did not arrive");
                }
                if (i == skipped.size()) {
                    skipped.add((Command) format.unmarshal(in));
                }
                if (wanted.test(skipped.get(i))) {
                    return Optional.of(skipped.remove(i));
                }
            }
        } catch (EOFException | SocketException e) {
            return Optional.empty();
        }
    }

    /** Closes the socket as a crash would. */
    @Override
    public void close() throws IOException {
        socket.close();
    }
}
