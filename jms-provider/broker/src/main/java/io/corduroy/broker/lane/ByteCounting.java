package io.corduroy.broker.lane;

/** Which of its waiting entries a lane adds up in {@link LaneBytes}. */
public enum ByteCounting {
    /** None, and the lane stores no lengths for that purpose. */
    OFF,

    /** Those that arrive with a known length. This suits messages that are on their way to a queue. */
    ARRIVING,

    /** All; the leader reads the records whose lengths are unknown. */
    ALL
}
