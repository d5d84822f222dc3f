package io.corduroy.protocol.stream;

/** Constants that clients and brokers share for streams. */
public final class Streams {
    /** The only lane of a stream partition. Its sequences are the offsets. */
    public static final int LANE = 4;

    /** In place of a timestamp: the offset that the next message will get. */
    public static final long LATEST = -1;

    /** In place of a timestamp: the oldest retained offset. */
    public static final long EARLIEST = -2;

    /** In place of a timestamp: the first message that has the highest timestamp. */
    public static final long HIGHEST_TIMESTAMP = -3;

    /** The offset and timestamp of a search that found no message. */
    public static final long NOT_FOUND = -1;

    /** The int property of a received message that holds its stream partition, from 0. */
    public static final String PARTITION_PROPERTY = "JMS_CORDUROY_Partition";

    /** The long property of a received message that holds its offset. */
    public static final String OFFSET_PROPERTY = "JMS_CORDUROY_Offset";

    private Streams() {}
}
