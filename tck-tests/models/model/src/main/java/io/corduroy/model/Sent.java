package io.corduroy.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message as its producer sent it.
 *
 * @param id rises in send order
 * @param addresses its queue or topic, or the members of a composite
 * @param shade the property that selectors test
 * @param closesGroup whether JMSXGroupSeq is -1
 */
record Sent(
        int id,
        int producer,
        List<String> addresses,
        int priority,
        boolean persistent,
        int shade,
        @Nullable String group,
        boolean closesGroup,
        int delayMs,
        int bodyBytes) {
    @Override
    public String toString() {
        return "#" + id + "(producer " + producer + " to " + String.join(",", addresses)
                + (priority == 4 ? "" : ", priority " + priority)
                + (persistent ? "" : ", non-persistent")
                + (group == null ? "" : ", group " + group)
                + (closesGroup ? ", closes it" : "")
                + (delayMs == 0 ? "" : ", delay " + delayMs + " ms")
                + (bodyBytes < 1000 ? "" : ", " + bodyBytes + " bytes")
                + ")";
    }
}
