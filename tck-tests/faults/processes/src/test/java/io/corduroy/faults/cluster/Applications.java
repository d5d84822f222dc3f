package io.corduroy.faults.cluster;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.faults.diary.EventLog;
import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process with applications that know nothing of a cluster but its URL. Each has a thread, a connection and a {@link EventLog} of its own, and is written as a careful one is: after a call that threw
 * it begins again with a new connection.
 *
 * <p>Arguments: what names of applications begin with, the file for the log, and the URLs of all nodes. Reads
 * numbered commands from its input, and responds with the same number:
 *
 * <pre>
 *   1 write DIRECTORY  diaries are written there from now on
 *   2 send             begins to send
 *   3 rest             sends no more; responds when the last call has returned
 *   4 leaders          returns their numbers
 *   5 doubt            returns how many branches of global transactions are prepared and not decided
 *   6 subscribe        starts the {@link LogApplications}
 *   7 grow TOTAL       starts to add partitions
 *   8 use PARTITION    starts applications on an added partition
 *   9 audit            returns the violations of streams and rewinds
 * </pre>
 */
final class Applications {
    private static final Logger log = LoggerFactory.getLogger(Applications.class);
    private static final long RETRY_MS = 200;

    private final String side;
    private final List<String> urls;
    private final String url;
    private final LogApplications logApplications;
    private final List<EventLog> diaries = new ArrayList<>();
    private final Set<String> delayed = ConcurrentHashMap.newKeySet();
    private int senders;
    private volatile boolean sending;

    /** What an application does with one session, until something throws. */
    interface Life {
        void live(Connection connection, Session session, EventLog diary) throws JMSException;
    }

    private Applications(String side, List<String> urls) {
        this.side = side;
        this.urls = urls;
        this.url = "corduroy://" + String.join(",", urls).replace("corduroy://", "") + "?routing=true";
        logApplications = new LogApplications(this, side, url);
    }

    /** Runs until its input ends. */
    public static void main(String[] args) throws Exception {
        System.setErr(new PrintStream(new FileOutputStream(args[1]), true, StandardCharsets.UTF_8));
        Applications applications = new Applications(args[0], List.of(args[2].split(",", -1)));
        applications.start();
        applications.serve();
        Runtime.getRuntime().halt(0); // exits without waiting for the application threads
    }

    private void start() {
        String own = side + "ordered"; // has no other consumers
        for (Sender sender : List.of(sender("plain", 8), sender(own, 8), sender("movable", 50))) {
            startSender(sender.who(), Session.AUTO_ACKNOWLEDGE, sender::sendSingly);
        }
        Sender transacted = sender("transacted", 40);
        startSender(transacted.who(), Session.SESSION_TRANSACTED, transacted::sendTransactions);

        start(side + "reader", Session.AUTO_ACKNOWLEDGE, new Receiver(own)::receive);
        start(side + "listener", Session.AUTO_ACKNOWLEDGE, new Receiver("plain")::listen);
        start(side + "receiver", Session.AUTO_ACKNOWLEDGE, new Receiver("plain")::receive);
        start(side + "careful", Session.CLIENT_ACKNOWLEDGE, new Receiver("plain")::acknowledge);
        start(side + "committing", Session.SESSION_TRANSACTED, new Receiver("transacted")::commit);
        start(side + "collector", Session.CLIENT_ACKNOWLEDGE, new Receiver("moved")::acknowledge);

        EventLog diary = newDiary(side + "mover");
        new Thread(new Mover(side + "mover", new CorduroyXAConnectionFactory(url), diary)::run, side + "mover").start();
    }

    private Sender sender(String queue, long pauseMs) {
        return new Sender(this, side + "to-" + queue, queue, pauseMs);
    }

    void startSender(String who, int mode, Life life) {
        senders++;
        start(who, mode, life);
    }

    void start(String who, int mode, Life life) {
        EventLog diary = newDiary(who);
        CorduroyConnectionFactory factory = new CorduroyConnectionFactory(url);
        Thread thread = new Thread(
                () -> {
                    while (true) {
                        try (Connection connection = factory.createConnection();
                                Session session = connection.createSession(mode)) {
                            diary.began(mode == Session.SESSION_TRANSACTED);
                            connection.start();
                            life.live(connection, session, diary);
                        } catch (JMSException e) {
                            log.info("{} begins again: {}", who, e.toString());
                        }
                        Delay.forMs(RETRY_MS);
                    }
                },
                who);
        thread.start();
    }

    private EventLog newDiary(String who) {
        EventLog diary = new EventLog(who);
        diaries.add(diary);
        return diary;
    }

    /** Called by each sender before each message or transaction: returns when it is wanted. */
    void awaitTurn(String who) {
        if (!sending) {
            delayed.add(who);
            Await.until("the test lets " + who + " send", Long.MAX_VALUE, () -> sending);
        }
        delayed.remove(who);
    }

    // Commands

    private void serve() throws IOException, JMSException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ", 3);
            System.out.println(words[0] + " " + response(words[1], words.length > 2 ? words[2] : ""));
        }
    }

    private String response(String command, String argument) throws IOException, JMSException {
        switch (command) {
            case "write" -> {
                for (EventLog diary : diaries) {
                    diary.turnTo(Path.of(argument));
                }
                return "writing";
            }
            case "send" -> {
                sending = true;
                return "sending";
            }
            case "rest" -> {
                sending = false;
                Await.until("all senders have stopped", () -> delayed.size() >= senders);
                return "resting";
            }
            case "leaders" -> {
                return Leaders.among(urls).toString();
            }
            case "subscribe" -> {
                logApplications.start();
                return "subscribed";
            }
            case "grow" -> {
                logApplications.grow(Integer.parseInt(argument));
                return "growing";
            }
            case "use" -> {
                logApplications.use(Integer.parseInt(argument));
                return response("rest", "");
            }
            case "audit" -> {
                return logApplications.violations().toString();
            }
            case "doubt" -> {
                return inDoubt();
            }
            default -> throw new IllegalArgumentException("no such command: " + command);
        }
    }

    private String inDoubt() {
        try (XAConnection connection = new CorduroyXAConnectionFactory(url).createXAConnection()) {
            XAResource resource = connection.createXASession().getXAResource();
            return "" + resource.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN).length;
        } catch (JMSException | XAException e) {
            return e.toString();
        }
    }
}
