package io.corduroy.client;

import io.corduroy.client.naming.ForeignDestinations;
import io.corduroy.client.spi.TemporaryOwner;
import io.corduroy.protocol.DestinationName;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import java.io.Serializable;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An immutable reference to a queue or topic, usable with any connection. Two destinations are equal if their kind and
 * name are equal; an {@link AdministeredDestination} equals the destination that it wraps.
 */
public abstract class CorduroyDestination implements Destination, Serializable {
    private static final long serialVersionUID = 1L;

    private final DestinationName.Kind kind;
    private final String name;

    CorduroyDestination(DestinationName destination) {
        this.kind = destination.kind();
        this.name = destination.name();
        if (name.isEmpty() || name.length() > DestinationName.MAX_NAME_LENGTH) {
            throw new IllegalArgumentException("the name of a destination has " + name.length()
                    + " characters, expected 1 to " + DestinationName.MAX_NAME_LENGTH);
        }
    }

    /**
     * Returns the destination with the given kind and name.
     *
     * @param name kind and name; a temporary kind yields a {@code TemporaryQueue} or {@code TemporaryTopic} whose
     *     {@code delete} throws, because only its creator may delete it (Jakarta Messaging 3.1, 6.2.2)
     * @return a {@link CorduroyQueue} or a {@link CorduroyTopic}
     */
    public static CorduroyDestination of(DestinationName name) {
        return switch (name.kind()) {
            case QUEUE -> new CorduroyQueue(name);
            case TOPIC -> new CorduroyTopic(name);
            case TEMPORARY_QUEUE -> new CorduroyTemporaryQueue(name, null);
            case TEMPORARY_TOPIC -> new CorduroyTemporaryTopic(name, null);
        };
    }

    /**
     * Casts a Corduroy destination, or unwraps an {@link AdministeredDestination}. Another provider's queue or topic
     * stands for the Corduroy destination of the same name.
     *
     * @param destination any destination
     * @return the Corduroy destination
     * @throws InvalidDestinationException if it is null, has no valid name, or is another provider's temporary destination
     */
    public static CorduroyDestination ofOurs(@Nullable Destination destination) throws InvalidDestinationException {
        if (destination == null) {
            throw new InvalidDestinationException("no destination given (null)");
        }
        try {
            CorduroyDestination ours = unwrap(destination);
            return ours != null ? ours : of(ForeignDestinations.nameOf(destination));
        } catch (IllegalArgumentException | JMSException e) {
            InvalidDestinationException unusable = new InvalidDestinationException(e.getMessage());
            unusable.initCause(e);
            throw unusable;
        }
    }

    /**
     * Like {@link #ofOurs}, but does not convert another provider's destination.
     *
     * @param object any object
     * @return empty if it is not a usable Corduroy destination or administered object
     */
    public static Optional<CorduroyDestination> find(@Nullable Object object) {
        try {
            return Optional.ofNullable(unwrap(object));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // an administered object without a valid name
        }
    }

    private static @Nullable CorduroyDestination unwrap(@Nullable Object object) {
        if (object instanceof CorduroyDestination ours) {
            return ours;
        }
        return object instanceof AdministeredDestination administered ? administered.destination() : null;
    }

    /**
     * Returns the kind and the name.
     *
     * @return never null
     */
    public final DestinationName destinationName() {
        return new DestinationName(kind, name);
    }

    static CorduroyDestination temporary(DestinationName name, TemporaryOwner owner) {
        return name.kind() == DestinationName.Kind.TEMPORARY_QUEUE
                ? new CorduroyTemporaryQueue(name, owner)
                : new CorduroyTemporaryTopic(name, owner);
    }

    /** Returns the name without a prefix. */
    final String simpleName() {
        return name;
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        CorduroyDestination that = find(other).orElse(null);
        return that != null && kind == that.kind && name.equals(that.name);
    }

    @Override
    public final int hashCode() {
        return 31 * name.hashCode() + kind.name().hashCode();
    }

    /** Returns the name, without a prefix. */
    @Override
    public final String toString() {
        return name;
    }
}
