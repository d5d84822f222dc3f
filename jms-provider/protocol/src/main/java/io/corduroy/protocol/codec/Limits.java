package io.corduroy.protocol.codec;

import io.corduroy.protocol.DestinationName;

/** Size limits of frame fields. The reader checks them before it allocates. */
final class Limits {

    /** Any name: three bytes per char of the longest destination name. */
    static final int NAME_BYTES = 3 * DestinationName.MAX_NAME_LENGTH;

    /** Application texts: identifiers, selectors, passwords or tokens, and group IDs. */
    static final int TEXT_BYTES = 65_535;

    /** Longer error texts are cut; in bytes they stay within {@link #TEXT_BYTES}. */
    static final int ERROR_TEXT_CHARS = TEXT_BYTES / 3;

    /** Arguments of an administrative command. */
    static final int ARGUMENTS = 256;

    /** Participants of a transaction: the maximum number of partitions in a cluster. */
    static final int PARTITIONS = 256;

    private Limits() {}
}
