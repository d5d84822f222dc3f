package io.corduroy.ra;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the state of JTS, the transaction service of GlassFish and Payara. It has no API for that; see decisions/0008. */
final class JtsLog {

    private static final Logger LOG = LoggerFactory.getLogger(JtsLog.class);

    private static final String SCANNER = "com.sun.enterprise.transaction.jts.ResourceRecoveryManagerImpl";
    private static final String COMPLETER = "com.sun.jts.jtsxa.OTSResourceImpl";
    private static final String PACKAGE = "com.sun.jts.CosTransactions.";

    private static final long READING_NS = TimeUnit.SECONDS.toNanos(10);

    // A global transaction ID has four bytes for its number, four for the server's run, and the server's name.
    private static final int RUN_START = 4;
    private static final int NAME_START = 8;

    /** What the log held when the server started. */
    enum Content {
        NO_DECISION,
        /** Also if that cannot be ruled out. */
        DECISIONS,
        /** The server has no readable log, and completes no branch. */
        MISSING
    }

    private final ClassLoader server;

    private JtsLog(ClassLoader server) {
        this.server = server;
    }

    /** Present if the caller is the recovery scan at the server's start. */
    static Optional<JtsLog> ofScanningCaller() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> frame.getClassName().equals(SCANNER)
                                && frame.getMethodName().equals("recoverXAResources"))
                        .findAny())
                .map(frame -> new JtsLog(frame.getDeclaringClass().getClassLoader()));
    }

    /** Whether the caller is JTS, preparing or completing a branch. */
    static boolean isCompletingCaller() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(COMPLETER)));
    }

    /** Waits until JTS has read its log. Its thread then waits for the resources, which the caller is collecting. */
    Content content() {
        try {
            long deadlineNs = System.nanoTime() + READING_NS;
            Thread reader = (Thread) field("resyncThread");
            while (!isIdle(reader) && System.nanoTime() - deadlineNs < 0) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
                reader = (Thread) field("resyncThread");
            }
            if (reader != null && reader.getState() == Thread.State.TERMINATED) {
                return Content.MISSING;
            }
            // With a log in a database, JTS waits in another method and has not read anything yet.
            boolean hasRead = reader != null && isIn(reader, "proceedWithXARecovery");
            return hasRead && field("coordsByGlobalTID") instanceof Map<?, ?> open && open.isEmpty()
                    ? Content.NO_DECISION
                    : Content.DECISIONS;
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.debug("cannot tell whether the server's transaction log has decisions", e);
            return Content.DECISIONS;
        }
    }

    private static boolean isIdle(@Nullable Thread reader) {
        return reader != null
                && (reader.getState() == Thread.State.WAITING || reader.getState() == Thread.State.TERMINATED);
    }

    private static boolean isIn(Thread thread, String method) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals(method));
    }

    private @Nullable Object field(String name) throws ReflectiveOperationException {
        Field field = server.loadClass(PACKAGE + "RecoveryManager").getDeclaredField(name);
        field.setAccessible(true);
        return field.get(null);
    }

    /**
     * Drops the finished transactions from the log, as JTS does from time to time. It buffers the record that ends its last transaction,
     * and loses that at an orderly stop too, so the next start would find a decision.
     */
    void compact() {
        try {
            boolean recovered =
                    field("resyncThread") instanceof Thread reader && reader.getState() == Thread.State.TERMINATED;
            // If a database has missed a decision, the loss of that record is what lets the next start repeat it.
            if (recovered && field("inCompleteTxMap") instanceof Map<?, ?> failed && failed.isEmpty()) {
                Method keypoint = server.loadClass(PACKAGE + "CoordinatorLog").getDeclaredMethod("keypoint");
                keypoint.setAccessible(true);
                keypoint.invoke(null);
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.debug("cannot compact the server's transaction log", e);
        }
    }

    /** Whether this server began the branch's transaction before its last start. */
    boolean isOfEarlierRun(Xid xid) {
        byte[] ours = sampleTransactionId();
        byte[] its = xid.getGlobalTransactionId();
        return its.length == ours.length
                && Arrays.equals(its, NAME_START, its.length, ours, NAME_START, ours.length)
                && !Arrays.equals(its, RUN_START, NAME_START, ours, RUN_START, NAME_START);
    }

    private byte[] sampleTransactionId() {
        try {
            Method generate =
                    server.loadClass(PACKAGE + "TransactionState").getDeclaredMethod("generateTID", long.class);
            generate.setAccessible(true);
            return (byte[]) generate.invoke(null, 0L);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot tell which branches belong to this server", e);
        }
    }
}
