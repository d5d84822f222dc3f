package io.corduroy.ra.inbound;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.CorduroyTopic;
import io.corduroy.protocol.admin.DestinationSpelling;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides, once per activation, which queue or topic a bean consumes from. {@code decisions/0006} has the reasons. */
final class DestinationChoice {

    private static final Logger LOG = LoggerFactory.getLogger(DestinationChoice.class);

    /** The usual JNDI names, and IBM's {@code queue:///name}. */
    private static final Pattern JNDI_STYLE = Pattern.compile("(java:|/?(jms|queue|topic)/|queue:///).*[^/:]");
    /** Wildcards, composites, options and {@code address::queue}, which the broker does not list under that name. */
    private static final Pattern ROUTED = Pattern.compile(".*([*>#,?]|::).*");
    /** WildFly activates beans while it still binds names, and does not tell the adapter when it has finished. */
    private static final int LOOKUPS_BEFORE_GUESSING = 3;

    private final BeanSettings bean;
    private final BeanNames names;
    private int failedLookups;
    private @Nullable CorduroyDestination chosen;

    DestinationChoice(BeanSettings bean, BeanNames names) {
        this.bean = bean;
        this.names = names;
    }

    /** Returns the destination, or throws if the bean must wait for it. */
    synchronized CorduroyDestination get(BrokerCatalog broker) throws JMSException {
        if (chosen == null) {
            chosen = choose(broker);
            warnOfSpelling(chosen);
        }
        return chosen;
    }

    /** A name that JNDI or a guess has led to another one is not taken literally. */
    private void warnOfSpelling(CorduroyDestination destination) {
        String name = destination.destinationName().name();
        if (name.equals(bean.destination)) {
            DestinationSpelling.ofClientName("destination", name, !bean.isTopic)
                    .ifPresent(warning -> LOG.warn("activation property {}", warning));
        }
    }

    private CorduroyDestination choose(BrokerCatalog broker) throws JMSException {
        Optional<Destination> lookedUp = Optional.ofNullable(bean.lookup).flatMap(names::destination);
        if (lookedUp.isPresent()) {
            return CorduroyDestination.ofOurs(lookedUp.get());
        }
        if (bean.lookup != null) {
            awaitBinding(bean.lookup);
        }
        String name = bean.destination;
        if (name == null) {
            return guess(String.valueOf(bean.lookup), broker);
        }
        CorduroyDestination literal = named(name);
        Optional<Destination> bound = bean.usesJndi ? names.destination(name) : Optional.empty();
        if (bound.isPresent()) {
            return between(literal, CorduroyDestination.ofOurs(bound.get()), broker);
        }
        if (ROUTED.matcher(name).matches() || broker.has(literal)) {
            return literal;
        }
        if (bean.usesJndi && JNDI_STYLE.matcher(name).matches()) {
            awaitBinding(name);
            return guess(name, broker);
        }
        return created(literal);
    }

    private CorduroyDestination between(CorduroyDestination literal, CorduroyDestination bound, BrokerCatalog broker)
            throws JMSException {
        boolean differs = bean.spec.getDestinationType() == null // then only JNDI knows the type
                ? !bound.destinationName()
                        .name()
                        .equals(literal.destinationName().name())
                : !bound.equals(literal);
        if (differs && broker.has(literal)) {
            throw new InvalidDestinationException(
                    "destination is ambiguous: the broker has " + literal.destinationName()
                            + ", and JNDI binds that name to " + bound.destinationName()
                            + "; set useJNDI=false for the former, or use destinationLookup for the latter");
        }
        return bound;
    }

    private void awaitBinding(String name) throws JMSException {
        if (failedLookups < LOOKUPS_BEFORE_GUESSING) {
            failedLookups++;
            throw new InvalidDestinationException("no queue or topic is bound in JNDI as " + name + " yet");
        }
    }

    /** Classic takes an unbound name as it is, and Artemis takes its last part. */
    private CorduroyDestination guess(String name, BrokerCatalog broker) throws JMSException {
        CorduroyDestination whole = named(name);
        CorduroyDestination last = named(name.replaceFirst("^(java:)?(.*/)?(?=.)", ""));
        CorduroyDestination guess = broker.has(whole) ? whole : last;
        if (broker.has(guess)) {
            keepSubscription(name, guess, broker);
            LOG.warn(
                    "{} is not bound in JNDI; the message-driven bean consumes from {}", name, guess.destinationName());
            return guess;
        }
        if (bean.isTopic && bean.lookup == null) { // unlike a queue, it would not keep messages until the bean connects
            keepSubscription(name, whole, broker);
            return created(whole);
        }
        throw new InvalidDestinationException(name + " is not bound in JNDI, and the broker has no "
                + last.destinationName() + "; bind the name, or create the destination");
    }

    /** Subscribing to another topic would delete the durable subscription and its messages (Jakarta Messaging 3.1, 8.3.3). */
    private void keepSubscription(String name, CorduroyDestination guess, BrokerCatalog broker) throws JMSException {
        if (!bean.isTopic || !bean.isDurable || bean.subscriptionName == null) {
            return;
        }
        var topics = broker.subscriptionsNamed(bean.subscriptionName).stream()
                .map(BrokerCatalog.Subscription::topic)
                .toList();
        if (!topics.isEmpty() && !topics.contains(guess.destinationName().name())) {
            throw new InvalidDestinationException(name + " is not bound in JNDI, and subscription "
                    + bean.subscriptionName + " belongs to the topic " + topics.get(0)
                    + "; bind the name, or set destination with useJNDI=false");
        }
    }

    private static CorduroyDestination created(CorduroyDestination destination) {
        LOG.warn(
                "message-driven bean waits on {}, which is new to the broker and not bound in JNDI; check that its producers use this name",
                destination.destinationName());
        return destination;
    }

    private CorduroyDestination named(String name) {
        return bean.isTopic ? new CorduroyTopic(name) : new CorduroyQueue(name);
    }
}
