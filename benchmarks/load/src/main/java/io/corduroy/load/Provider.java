package io.corduroy.load;

import java.io.IOException;

/** A messaging system under test, with a JMS API or its own. */
public interface Provider {

    /** A producer, used by one thread. */
    interface LoadProducer extends AutoCloseable {
        /** Sends a message in the workload's style. May report the failure of an earlier asynchronous send. */
        void send(Letter letter) throws Exception;

        /** Returns when everything is confirmed. */
        void finish() throws Exception;

        @Override
        void close() throws IOException;
    }

    /** A consumer. */
    interface LoadConsumer extends AutoCloseable {
        /** Starts delivery, one message at a time on any thread. */
        void start() throws Exception;

        /** Announces the close, without waiting. */
        default void stop() {}

        @Override
        void close() throws IOException;
    }

    /** Receives a consumer's messages. */
    interface Arrivals {
        /** Handles a message; {@code redelivered} is the provider's flag. */
        void arrived(Letter letter, boolean redelivered);

        /** Reports that the consumer has failed. */
        void failed(Exception why);
    }

    /** Connects a producer. */
    LoadProducer outlet(Workload workload, int number) throws Exception;

    /** Connects and subscribes a consumer. */
    LoadConsumer inlet(Workload workload, int number, Arrivals arrivals) throws Exception;

    /** Runs a workload with the provider's own performance tools. */
    default Result runTool(Workload workload, BenchCallbacks bench) throws Exception {
        throw new IllegalArgumentException("this provider has no tool for " + workload.shape());
    }
}
