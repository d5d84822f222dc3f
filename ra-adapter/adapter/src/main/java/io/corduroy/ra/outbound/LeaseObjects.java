package io.corduroy.ra.outbound;

import jakarta.jms.JMSException;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The producers, consumers, browsers and temporary destinations that an application has created in a {@link SessionLease}. */
final class LeaseObjects {

    private static final Logger LOG = LoggerFactory.getLogger(LeaseObjects.class);

    /** How to delete a temporary queue or topic. */
    private interface TemporaryDestination {
        void delete() throws JMSException;
    }

    // Guarded by this
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<TemporaryDestination> temporary = new ArrayList<>();
    private final Set<Object> pinning = Collections.newSetFromMap(new IdentityHashMap<>(2));

    /** Records an object that would lose its state if it were recreated on another pooled connection. */
    synchronized void pin(Object made) {
        pinning.add(made);
    }

    synchronized boolean isPinned() {
        return !pinning.isEmpty() || hasTemporary();
    }

    synchronized void onMade(Object made) {
        if (made instanceof AutoCloseable closeable) {
            opened.add(closeable);
        }
    }

    synchronized void onClosed(Object made) {
        opened.removeIf(each -> each == made);
        pinning.remove(made);
    }

    synchronized void onTemporary(Object made) {
        if (made instanceof TemporaryQueue queue) {
            temporary.add(queue::delete);
        } else if (made instanceof TemporaryTopic topic) {
            temporary.add(topic::delete);
        }
    }

    synchronized boolean hasTemporary() {
        return !temporary.isEmpty();
    }

    void closeOpened() {
        List<AutoCloseable> left;
        synchronized (this) {
            left = List.copyOf(opened);
            opened.clear();
            pinning.clear();
        }
        for (AutoCloseable each : left) {
            try {
                each.close();
            } catch (Exception e) {
                LOG.debug("could not close an object that the application left open: {}", each, e);
            }
        }
    }

    /** Deletes the temporary destinations when the connection closes (6.2.2). */
    void deleteTemporary() {
        closeOpened(); // a destination with consumers cannot be deleted
        List<TemporaryDestination> left;
        synchronized (this) {
            left = List.copyOf(temporary);
            temporary.clear();
        }
        for (TemporaryDestination each : left) {
            try {
                each.delete();
            } catch (JMSException e) {
                LOG.debug("could not delete a temporary destination; it remains until its pooled connection closes", e);
            }
        }
    }
}
