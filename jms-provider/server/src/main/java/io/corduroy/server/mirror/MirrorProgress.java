package io.corduroy.server.mirror;

import java.util.Locale;

/**
 * What a running mirror is doing.
 *
 * @param cutTimeMs the time of the stored cut; 0 before the first
 * @param remainingBytes what it lacks of the cut that it is fetching, as far as that is known
 * @param problem the last failure, until a cut is stored again; otherwise empty
 * @param copies how many times it has begun to copy whole logs
 */
public record MirrorProgress(State state, long cutTimeMs, long remainingBytes, String problem, long copies) {

    /** Its activity. */
    public enum State {
        /** It has no link to the source. */
        CONNECTING,
        /** It is copying whole logs: at first, when partitions were added, or after it fell too far behind. */
        COPYING,
        MIRRORING,
        /** It has a link, but no new cut since a failure. */
        RETRYING,
        SWITCHING;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
