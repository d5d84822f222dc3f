package io.corduroy.model;

import io.corduroy.model.History.Layout;
import io.corduroy.model.History.Selector;
import io.corduroy.model.History.Source;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the addresses of a history into destinations that no other run uses. */
record Names(String prefix, Layout layout, String anyWords, boolean hasBindings) {

    static String boundQueue(String prefix, Source source) {
        return prefix + "-q" + source.number();
    }

    Destination target(Session session, List<String> addresses) throws JMSException {
        if (!isQueue(addresses.get(0))) {
            return topic(session, addresses.get(0));
        }
        return session.createQueue(addresses.stream()
                .map(address -> (isQueue(address) ? "" : "topic://") + full(address))
                .collect(Collectors.joining(",")));
    }

    MessageConsumer consumer(Session session, Source source, Selector ofQueue, long generation) throws JMSException {
        Selector chosen = source.kind().isQueue() ? ofQueue : source.selector();
        String selector = chosen.equals(Selector.NONE) ? null : chosen.toString();
        String name = source.name();
        return switch (source.kind()) {
            case QUEUE -> session.createConsumer(session.createQueue(full(name)), selector);
            case BOUND_QUEUE ->
                session.createConsumer(
                        session.createQueue(
                                hasBindings
                                        ? boundQueue(prefix, source)
                                        : "Consumer.s" + source.number() + "." + full(name)),
                        selector);
            case NON_DURABLE -> session.createConsumer(topic(session, name), selector);
            case READER -> session.createConsumer(topic(session, name + "?stream.start=earliest"), selector);
            case DURABLE ->
                session.createDurableSubscriber(topic(session, name), subscription(source), selector, false);
            case SHARED ->
                session.createSharedConsumer(topic(session, name), subscription(source) + "-" + generation, selector);
            case SHARED_DURABLE ->
                session.createSharedDurableConsumer(topic(session, name), subscription(source), selector);
        };
    }

    private String subscription(Source source) {
        return prefix + "-s" + source.number();
    }

    Topic topic(Session session, String names) throws JMSException {
        return session.createTopic(Stream.of(names.split(",")).map(this::full).collect(Collectors.joining(",")));
    }

    private String full(String address) {
        return (layout == Layout.VIRTUAL_TOPIC && !hasBindings ? "VirtualTopic." : "") + prefix + "."
                + address.replace(">", anyWords);
    }

    private static boolean isQueue(String address) {
        return address.startsWith("q");
    }
}
