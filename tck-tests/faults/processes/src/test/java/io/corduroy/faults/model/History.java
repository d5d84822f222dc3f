package io.corduroy.faults.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/** One application session that makes random calls under faults and tells the model their results. */
final class History {
    private enum Mode {
        AUTO,
        DUPS_OK,
        CLIENT,
        TRANSACTED,
        XA
    }

    private record Branch(UUID id) implements Xid {
        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return id.toString().getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }

    private final XAConnection connection;
    private final Operator operator;
    private final Faults faults;
    private final SplittableRandom random;
    private final Model model = new Model(Operator.INPUT_COUNT);
    private final Mode mode;
    private final Session session;
    private final Sender sender;
    private @Nullable MessageConsumer consumer;
    private @Nullable Message lastReceived;
    private Xid branch = new Branch(UUID.randomUUID());

    History(XAConnection connection, Operator operator, Faults faults, SplittableRandom random) throws JMSException {
        this.connection = connection;
        this.operator = operator;
        this.faults = faults;
        this.random = random;
        mode = Mode.values()[random.nextInt(Mode.values().length)];
        session = switch (mode) {
            case AUTO -> connection.createSession(Session.AUTO_ACKNOWLEDGE);
            case DUPS_OK -> connection.createSession(Session.DUPS_OK_ACKNOWLEDGE);
            case CLIENT -> connection.createSession(Session.CLIENT_ACKNOWLEDGE);
            case TRANSACTED -> connection.createSession(Session.SESSION_TRANSACTED);
            case XA -> connection.createXASession();
        };
        sender = new Sender(session, operator, model, faults, random);
    }

    void run() throws Exception {
        faults.complete("start " + mode, connection::start);
        begin();
        for (int steps = 4 + random.nextInt(14); steps > 0; steps--) {
            step();
        }
        closeConsumer();
        operator.checkNoConsumers();
        faults.complete("close session", session::close);
        if (mode == Mode.XA) {
            endBranch(random.nextBoolean());
        } else {
            model.settle(false);
        }
        sender.checkCallbacks();
        operator.check(model); // with the connection open, whose end would clean up any leak
    }

    private void step() throws Exception {
        switch (random.nextInt(22)) {
            case 0, 1, 2, 3, 4 -> receive();
            case 5, 6, 7, 8 -> sender.send(isTransacted());
            case 9, 10, 11 -> settle(true);
            case 12, 13 -> settle(false);
            case 14 -> closeConsumer();
            case 15 -> sender.sendBroken();
            case 16 -> sendRejected();
            case 17, 18 -> {
                if (mode == Mode.XA) {
                    timeOut();
                } else {
                    listen();
                }
            }
            case 19 -> useRecreatedQueue();
            default -> useOtherObjects();
        }
    }

    private boolean isTransacted() {
        return mode == Mode.TRANSACTED || mode == Mode.XA;
    }

    private boolean isAutomatic() {
        return mode == Mode.AUTO || mode == Mode.DUPS_OK;
    }

    // Receiving

    private MessageConsumer consumer() throws Exception {
        while (consumer == null) {
            faults.attempt("create consumer", () -> consumer = operator.consume(session, null));
        }
        return consumer;
    }

    private void closeConsumer() throws Exception {
        if (consumer != null) {
            faults.complete("close consumer", consumer::close);
            consumer = null;
        }
    }

    private void receive() throws Exception {
        MessageConsumer from = consumer();
        boolean waits = random.nextBoolean() && model.hasAvailable();
        boolean timed = random.nextBoolean();
        faults.attempt("receive", () -> {
            Message message = waits || timed ? from.receive(waits ? Operator.WAIT_MS : 1) : from.receiveNoWait();
            assertThat(waits && message == null)
                    .as("an available message did not arrive")
                    .isFalse();
            if (message != null) {
                onReceived(message);
                if (isAutomatic()) {
                    model.settle(true);
                }
            }
        });
    }

    private void onReceived(Message message) throws JMSException {
        model.onReceived(message);
        lastReceived = message;
    }

    /** Hands the session to a listener for a few messages. */
    private void listen() throws Exception {
        if (!model.hasAvailable()) {
            return;
        }
        MessageConsumer from = consumer();
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        from.setMessageListener(message -> {
            boolean throwing = random.nextInt(3) == 0;
            boolean interrupting = random.nextBoolean();
            try {
                assertThat(Thread.interrupted())
                        .as("a listener inherited an interrupt")
                        .isFalse();
                onReceived(message);
                sender.send(isTransacted());
                if (isAutomatic()) {
                    model.settle(!throwing);
                } else if (!throwing) {
                    settle(random.nextBoolean());
                }
                if (random.nextBoolean() || !model.hasAvailable()) {
                    closeConsumer();
                    done.complete(true);
                }
            } catch (Exception | AssertionError e) {
                done.completeExceptionally(e);
            }
            if (interrupting) {
                Thread.currentThread().interrupt();
            }
            if (throwing) {
                throw new Faults.Injected();
            }
        });
        done.get();
        faults.complete("stop after listener", connection::stop);
        connection.start();
    }

    // Transactions

    private XAResource resource() {
        return ((XASession) session).getXAResource();
    }

    private void begin() throws Exception {
        if (mode == Mode.XA) {
            branch = new Branch(UUID.randomUUID());
            faults.complete("xa start", () -> resource().start(branch, XAResource.TMNOFLAGS));
        }
    }

    private void settle(boolean commit) throws Exception {
        if (mode == Mode.XA) {
            endBranch(commit);
            begin();
            return;
        }
        if (!commit) { // even if it throws, the application regards its work as undone
            faults.attempt("undo", isTransacted() ? session::rollback : session::recover);
        } else if (isTransacted()) {
            faults.complete("commit", session::commit);
        } else if (lastReceived != null) {
            faults.complete("acknowledge", lastReceived::acknowledge);
        }
        model.settle(commit);
    }

    private void endBranch(boolean commit) throws Exception {
        boolean twoPhases = random.nextBoolean();
        faults.complete((commit ? "xa commit" : "xa rollback") + (twoPhases ? " prepared" : ""), () -> {
            resource().end(branch, XAResource.TMSUCCESS);
            if (twoPhases && resource().prepare(branch) == XAResource.XA_RDONLY) {
                return;
            }
            if (commit) {
                resource().commit(branch, !twoPhases);
            } else {
                resource().rollback(branch);
            }
        });
        model.settle(commit);
    }

    /** A transaction manager's timeout thread rolls back while the application works on, unaware. */
    private void timeOut() throws Exception {
        MessageConsumer from = consumer();
        int flags = random.nextInt(4) == 0 ? XAResource.TMSUCCESS : XAResource.TMFAIL;
        CompletableFuture<?> timeout = faults.soon(() -> {
            resource().end(branch, flags);
            resource().rollback(branch);
        });
        if (random.nextBoolean()) {
            timeout.join();
        }
        assertThatThrownBy(
                        () -> {
                            for (int i = 0; i <= Operator.INPUT_COUNT; i++) { // the last receive blocks
                                sender.send(true);
                                onReceived(from.receive());
                            }
                        },
                        "work after an XA timeout")
                .as("work after an XA timeout")
                .isInstanceOf(TransactionRolledBackException.class);
        timeout.join();
        model.settle(false);
        begin();
    }

    private void sendRejected() throws Exception {
        if (mode != Mode.XA && sender.sendRejected() && isTransacted()) {
            faults.complete(
                    "commit rejected",
                    () -> assertThatThrownBy(session::commit).isInstanceOf(TransactionRolledBackException.class));
            model.settle(false);
        }
    }

    // Everything else that blocks

    private void useRecreatedQueue() throws Exception {
        operator.recreate(1 + random.nextInt(2));
        faults.attempt(
                "use recreated queue",
                () -> session.createConsumer(operator.recreated).close());
    }

    private void useOtherObjects() throws Exception {
        switch (random.nextInt(5)) {
            case 0 ->
                faults.complete(
                        "temporary queue", () -> session.createTemporaryQueue().delete());
            case 1 ->
                faults.attempt(
                        "producer",
                        () -> session.createProducer(operator.outputs.get(0)).close());
            case 2 ->
                faults.complete(
                        "oversized selector",
                        () -> assertThatThrownBy(() -> operator.consume(session, "a = '" + "x".repeat(70_000) + "'"))
                                .isInstanceOf(InvalidSelectorException.class));
            case 3 ->
                faults.complete(
                        "unsubscribe",
                        () -> assertThatThrownBy(() -> session.unsubscribe("unknown"))
                                .isInstanceOf(InvalidDestinationException.class));
            default -> faults.attempt("browse", this::browse);
        }
    }

    @SuppressWarnings("JdkObsolete") // the interface returns an Enumeration
    private void browse() throws JMSException {
        try (QueueBrowser browser = session.createBrowser(operator.full)) {
            assertThat(browser.getEnumeration().hasMoreElements())
                    .as("a browser sees the queued message")
                    .isTrue();
        } catch (JMSRuntimeException e) {
            if (e.getCause() instanceof JMSException cause) {
                throw cause;
            }
            throw e;
        }
    }
}
