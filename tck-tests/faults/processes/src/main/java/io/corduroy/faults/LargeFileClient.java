package io.corduroy.faults;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.io.BufferedInputStream;
import java.io.FileOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An application that sends a file as one message, or receives one into a file: {@code send|receive URL QUEUE FILE}. It says
 * {@code connected} when it begins, and {@code done MILLISECONDS} at the end. With a number of bytes as a fifth argument, a
 * sender says {@code paused} when it has read them, and waits for a line on standard input.
 */
public final class LargeFileClient {

    private LargeFileClient() {}

    /**
     * Runs in a process of its own.
     *
     * @param args what to do, URL, queue, file, and optionally the bytes before a pause
     * @throws Exception if it could not be done
     */
    public static void main(String[] args) throws Exception {
        try (Connection connection = new CorduroyConnectionFactory(args[1]).createConnection();
                Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE)) {
            connection.start();
            System.out.println("connected");
            long startNs = System.nanoTime();
            Path file = Path.of(args[3]);
            if (args[0].equals("send")) {
                send(session, args[2], file, args.length > 4 ? Long.parseLong(args[4]) : Long.MAX_VALUE);
            } else {
                receive(session, args[2], file);
            }
            System.out.println("done " + (System.nanoTime() - startNs) / 1_000_000);
        }
    }

    private static void send(Session session, String queue, Path file, long bytesUntilPause)
            throws JMSException, IOException {
        try (InputStream in = new Pausing(new BufferedInputStream(Files.newInputStream(file)), bytesUntilPause)) {
            BytesMessage message = session.createBytesMessage();
            message.setObjectProperty("JMS_CORDUROY_InputStream", in);
            session.createProducer(session.createQueue(queue)).send(message);
        }
    }

    private static void receive(Session session, String queue, Path file) throws JMSException, IOException {
        BytesMessage message = (BytesMessage)
                session.createConsumer(session.createQueue(queue)).receive();
        try (FileOutputStream out = new FileOutputStream(file.toFile())) {
            message.setObjectProperty("JMS_CORDUROY_SaveStream", out);
            out.getFD().sync();
        }
        message.acknowledge();
    }

    /** Pauses once, after a number of bytes, until standard input has a line. */
    private static final class Pausing extends FilterInputStream {
        private long bytesUntilPause;

        Pausing(InputStream in, long bytesUntilPause) {
            super(in);
            this.bytesUntilPause = bytesUntilPause;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (bytesUntilPause <= 0) {
                bytesUntilPause = Long.MAX_VALUE;
                System.out.println("paused");
                if (System.in.read() < 0) {
                    throw new IOException("standard input ended during the pause");
                }
            }
            int count = super.read(into, offset, length);
            bytesUntilPause -= Math.max(0, count);
            return count;
        }
    }
}
