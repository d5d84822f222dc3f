package io.corduroy.load;

import java.io.IOException;

/** The driver's interface to the benchmark process, which started it and controls the servers. */
public interface BenchCallbacks {

    /** Does nothing, as in a warm-up. */
    BenchCallbacks NONE = (request, argument) -> {};

    /** A blocking request of the driver. */
    enum Request {
        /** Starts or resumes measuring the processes' resource use. */
        BEGIN,
        /** Ends or suspends the measurement. */
        END,
        /** Kills the first server with −9, restarts it on the same data and waits until it listens. */
        RESTART_SERVER,
        /** Calls Corduroy's HTTP API. The argument is a route, a space and a JSON object. */
        ADMINISTER,
        /** Shows the argument to the user. */
        PRINT
    }

    /** Blocks until the request is done. */
    void ask(Request request, String argument) throws IOException;

    /** The same for a request without an argument. */
    default void ask(Request request) throws IOException {
        ask(request, "");
    }

    /** Calls a route of Corduroy's HTTP API with the members of a JSON object. */
    default void administer(String route, String members) throws IOException {
        ask(Request.ADMINISTER, route + " {" + members + "}");
    }
}
