package io.corduroy.server.mirror;

import java.io.IOException;

/** The source's log is not a continuation of the mirror's. The mirror must stop, and keeps its last cut. */
public final class HistoriesDifferException extends IOException {

    private static final long serialVersionUID = 1;

    HistoriesDifferException(String evidence) {
        super("the source has another history than this mirror: " + evidence
                + ". It is another server, or it was restored. The mirror's data is unchanged and can be promoted;"
                + " to follow this source, start a mirror with an empty directory");
    }
}
