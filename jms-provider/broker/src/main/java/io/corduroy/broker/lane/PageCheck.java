package io.corduroy.broker.lane;

/** Checks the pages of one lane as they are read. */
final class PageCheck {
    private final Lane lane;
    final LaneOwner owner;
    boolean hasFailed;

    PageCheck(Lane lane, LaneOwner owner) {
        this.lane = lane;
        this.owner = owner;
    }

    /** Whether a chunk agrees with its summary, and its reference counts with its marks. */
    boolean passes(LanePage page, LaneChunk chunk) {
        boolean agrees = page.describes(chunk) && LaneAudit.agrees(lane, chunk, owner.progressIn(lane));
        hasFailed |= !agrees;
        return agrees;
    }
}
