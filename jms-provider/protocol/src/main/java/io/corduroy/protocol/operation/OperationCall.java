package io.corduroy.protocol.operation;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The calls of the two-phase commit that makes an administrative operation atomic, from cluster level 3. They travel as
 * verbs of {@code Admin} frames, and only a server's own clients may send them. A step is prepared by its ordinary verb with
 * the further arguments {@link #ID}, {@link #STEP} and {@link #HOME}.
 */
public enum OperationCall {
    /** To the home, with {@link #LOCK}: returns a row with the {@link #ID}. The operation is cancelled if the link closes. */
    BEGIN,
    /** To the home, with {@link #ID}: gives up an operation unless it is decided. */
    CANCEL,
    /** To the home, with {@link #ID} and {@link #PLAN}: records the decision, and returns the rows of all steps. */
    DECIDE,
    /** To the home, with {@link #ID}: returns no row if the operation has ended or can never be decided. */
    STATUS,
    /** To a participant, with {@link #ID} and {@link #STEP}: carries out a prepared step. Can be repeated. */
    COMMIT,
    /** To a participant, with {@link #ID} and {@link #STEP}: forgets a prepared step. Can be repeated. */
    RELEASE,
    /** With a topic: succeeds if the relay between its two entries may end, as far as this side knows. Not part of an operation. */
    RELAY_DRAINED;

    private static final String PREFIX = "operation.";

    /** Identifies one attempt at an operation in the whole cluster. */
    public static final String ID = PREFIX + "id";

    /** The number of a step within its operation. */
    public static final String STEP = PREFIX + "step";

    /** The partition that decides. */
    public static final String HOME = PREFIX + "home";

    /** Prepares a step only while the participant's client waits for the {@code Unsubscribe} that has this ticket. */
    public static final String TICKET = PREFIX + "ticket";

    /** Operations with the same lock run one after the other, unless it is empty. */
    public static final String LOCK = PREFIX + "lock";

    /** The text of an {@link OperationPlan}. */
    public static final String PLAN = PREFIX + "plan";

    /** A column in the response to {@link #DECIDE}: why a step was repeated, so that its rows are incomplete. */
    public static final String REPEATED = PREFIX + "repeated";

    /** The verb in frames. */
    public String key() {
        return PREFIX + name().toLowerCase(Locale.ROOT);
    }

    /** The call that a verb names, if any. */
    public static Optional<OperationCall> of(String verb) {
        return Arrays.stream(values()).filter(each -> each.key().equals(verb)).findFirst();
    }
}
