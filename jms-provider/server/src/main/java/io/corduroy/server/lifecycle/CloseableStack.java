package io.corduroy.server.lifecycle;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A stack of resources that are closed in the reverse order of their registration. Any thread. */
public final class CloseableStack implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CloseableStack.class);

    private record Entry(String name, AutoCloseable resource) {}

    private final Deque<Entry> stack = new ConcurrentLinkedDeque<>();

    /** Registers a resource and returns it; the name appears in the log if closing fails. */
    public <T extends AutoCloseable> T own(String name, T resource) {
        onClose(name, resource);
        return resource;
    }

    /** Registers a step of the shutdown. */
    public void onClose(String name, AutoCloseable step) {
        stack.push(new Entry(name, step));
    }

    /** Closes each resource once. A failure is logged and does not keep the others open. */
    @Override
    public void close() {
        for (Entry entry = stack.poll(); entry != null; entry = stack.poll()) {
            try {
                entry.resource().close();
            } catch (Exception e) {
                LOG.warn("could not close {}", entry.name(), e);
            }
        }
    }
}
