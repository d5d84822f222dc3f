package io.corduroy.client;

import jakarta.jms.Destination;

/** An application server's administered object that wraps a Corduroy destination and can be used in its place. */
public interface AdministeredDestination extends Destination {

    /**
     * Returns the wrapped destination.
     *
     * @throws IllegalArgumentException if the configured name is empty or too long
     */
    CorduroyDestination destination();
}
