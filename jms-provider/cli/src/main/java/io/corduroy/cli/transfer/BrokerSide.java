package io.corduroy.cli.transfer;

import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The brokers of {@code migrate --all}. Sources and targets are opened on several threads, and everything else is called on one. */
interface BrokerSide {
    /** Its queues, topics and durable subscriptions with their present counts, without those of the broker itself. */
    List<Backlog> list() throws JMSException;

    /** The broker that messages leave. */
    interface Source extends BrokerSide {
        /** Tells whether two runs use the same broker. */
        String address();

        /** The job that moves a backlog. */
        default String jobOf(Backlog backlog) {
            return "migrate " + backlog.argument();
        }

        /** Whether a backlog may have more messages than its count. */
        default boolean mayUndercount(Backlog backlog) {
            return false;
        }

        /**
         * Precedes each round of moves.
         *
         * @param counterparts all its subscriptions, each with the one that the target has or would have
         */
        default void prepare(List<Backlog> backlogs, Map<Backlog, Backlog> counterparts) throws JMSException {}

        /** Changes nothing before the first receive. */
        SourceQueue open(Backlog backlog) throws JMSException;

        /** Follows the last round, with all that the broker still lists. */
        default void finish(List<Backlog> remaining) throws JMSException {}
    }

    /** The broker that messages reach. */
    interface Target extends BrokerSide {
        /**
         * What takes the messages of a backlog, with the obstacle if it cannot.
         *
         * @param present what this broker has under the same key, if anything
         * @param all the backlogs of both brokers
         */
        Backlog counterpartOf(Backlog source, Optional<Backlog> present, List<Backlog> all);

        void create(Backlog counterpart) throws JMSException;

        TargetQueue open(Backlog counterpart, String job) throws JMSException;
    }
}
