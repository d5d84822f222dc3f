package io.corduroy.server.health;

import io.corduroy.transport.tls.Validity;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * What a node reads from its files.
 *
 * @param certificates by listener
 * @param owesFence whether it was promoted and has not fenced its former source yet
 */
public record FileCondition(Map<String, Validity> certificates, boolean owesFence) {
    /** Before the files are read. */
    public static final FileCondition UNKNOWN = new FileCondition(Map.of(), false);

    private static final Duration NOTICE = Duration.ofDays(14);

    /** Short-lived certificates are usually renewed when a third of their lifetime is left. */
    private static final int NOTICE_PART = 5;

    /** The problems that follow from it. */
    public List<Problem> problems(int node, Instant now) {
        Map<ProblemKind, String> found = new EnumMap<>(ProblemKind.class);
        certificates.forEach((listener, validity) -> {
            if (now.isAfter(validity.until().minus(notice(validity)))) {
                boolean expired = now.isAfter(validity.until());
                found.merge(
                        expired ? ProblemKind.CERTIFICATE_EXPIRED : ProblemKind.CERTIFICATE_EXPIRING,
                        "the certificate of the " + listener + " port " + (expired ? "expired" : "expires") + " at "
                                + validity.until(),
                        (one, other) -> one + "; " + other);
            }
        });
        if (owesFence) {
            found.put(ProblemKind.FENCE_PENDING, "the former source is not fenced, so it may still serve clients");
        }
        return found.entrySet().stream()
                .map(each -> new Problem(node, each.getKey(), each.getValue()))
                .toList();
    }

    private static Duration notice(Validity validity) {
        Duration part = Duration.between(validity.from(), validity.until()).dividedBy(NOTICE_PART);
        return part.compareTo(NOTICE) < 0 ? part : NOTICE;
    }
}
