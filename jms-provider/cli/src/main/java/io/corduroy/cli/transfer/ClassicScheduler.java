package io.corduroy.cli.transfer;

import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The scheduler store of a stopped Classic, read with that broker's own classes. A running broker sends its scheduled messages
 * only to a browser, without flow control, and may fire one between that and its removal.
 */
final class ClassicScheduler implements BrokerSide.Source, AutoCloseable {
    private final ClientLibrary library;
    private final Object store;
    private final Object scheduler;

    /** By the key of the backlog, in the order in which they are due. */
    private final Map<String, List<Object>> jobs = new HashMap<>();

    ClassicScheduler(ClientLibrary library, Path directory) throws JMSException {
        if (!Files.isRegularFile(directory.resolve("scheduleDB.data"))) {
            throw new JMSException(
                    directory + " has no scheduleDB.data; the scheduler's directory is usually data/BROKER/scheduler",
                    ErrorCode.DESTINATION_UNKNOWN.name());
        }
        this.library = library;
        store = library.create("org.apache.activemq.store.kahadb.scheduler.JobSchedulerStoreImpl");
        JmsBridge.call(store, "setDirectory", directory.toFile());
        JmsBridge.call(JmsBridge.get(store, "getLocker"), "setFailIfLocked", true);
        try {
            JmsBridge.call(store, "start");
        } catch (JMSException e) {
            throw new JMSException(
                    "cannot open " + directory + "; is Classic stopped? " + e.getMessage(), ErrorCode.IN_USE.name(), e);
        }
        scheduler = JmsBridge.get(store, "getJobScheduler", "JMS");
    }

    @Override
    public List<Backlog> list() throws JMSException {
        jobs.clear();
        Map<String, Backlog> all = new LinkedHashMap<>();
        for (Object job : (List<?>) JmsBridge.get(scheduler, "getAllJobs")) {
            Object destination = JmsBridge.get(messageOf(job), "getDestination");
            String name = JmsBridge.get(destination, "getPhysicalName").toString();
            boolean repeats = (int) JmsBridge.get(job, "getRepeat") != 0
                    || (JmsBridge.call(job, "getCronEntry") instanceof String cron && !cron.isEmpty());
            String shown = repeats ? name + " (repeated)" : name;
            Backlog empty = (boolean) JmsBridge.get(destination, "isQueue")
                    ? Backlog.ofQueue(shown, shown, Backlog.Counts.NONE)
                    : Backlog.ofTopic(shown, Backlog.Counts.NONE);
            List<Object> same = jobs.computeIfAbsent(empty.key(), any -> new ArrayList<>());
            same.add(job);
            all.put(
                    empty.key(),
                    empty.with(new Backlog.Counts(same.size(), same.size(), 0))
                            .blockedIf(
                                    repeats,
                                    "a cron or repeated schedule does not move; let the application send it again")
                            .blockedIf(
                                    (boolean) JmsBridge.get(destination, "isTemporary"),
                                    "its destination was temporary"));
        }
        return List.copyOf(all.values());
    }

    private Message messageOf(Object job) throws JMSException {
        Object bytes = library.create("org.apache.activemq.util.ByteSequence", JmsBridge.get(job, "getPayload"));
        Object message =
                JmsBridge.get(library.create("org.apache.activemq.openwire.OpenWireFormat"), "unmarshal", bytes);
        JmsBridge.call(message, "setReadOnlyBody", true);
        return (Message) JmsBridge.wrap(message);
    }

    @Override
    public String address() {
        return "scheduler";
    }

    @Override
    public String jobOf(Backlog backlog) {
        return "migrate scheduled " + backlog.argument();
    }

    @Override
    public SourceQueue open(Backlog backlog) {
        return new Jobs(jobs.getOrDefault(backlog.key(), List.of()).iterator());
    }

    @Override
    public void close() throws JMSException {
        JmsBridge.call(store, "stop");
    }

    private final class Jobs implements SourceQueue {
        private final Iterator<Object> waiting;

        /** The due time of each job, by its ID. */
        private final Map<String, Long> received = new LinkedHashMap<>();

        Jobs(Iterator<Object> waiting) {
            this.waiting = waiting;
        }

        @Override
        public void requireReturned() {}

        @Override
        public Optional<Received> receive(long timeoutMs) throws JMSException, IOException {
            if (!waiting.hasNext()) {
                return Optional.empty();
            }
            Object job = waiting.next();
            PortableMessage copy = ClassicMessages.capture(messageOf(job));
            copy.delayedUntilMs =
                    (long) JmsBridge.get(Objects.requireNonNull(JmsBridge.read(job, "jobLocation")), "getNextTime");
            // When a message becomes due, Classic removes these and starts its time to live.
            copy.properties.keySet().removeIf(name -> name.startsWith("AMQ_SCHEDULED_"));
            if (copy.expirationMs != 0 && copy.timestampMs != 0) {
                copy.expirationMs += copy.delayedUntilMs - copy.timestampMs;
            }
            String id = JmsBridge.get(job, "getJobId").toString();
            received.put(id, copy.delayedUntilMs);
            return Optional.of(new Received(id, copy));
        }

        /** As Classic removes a job that has fired. The public {@code remove} can fail halfway, and then drops all jobs of that time. */
        @Override
        public void acknowledge() throws JMSException {
            for (var job : received.entrySet()) {
                JmsBridge.call(scheduler, "doRemove", job.getValue(), job.getKey());
            }
            received.clear();
        }

        @Override
        public boolean hasMessages() {
            return waiting.hasNext();
        }
    }
}
