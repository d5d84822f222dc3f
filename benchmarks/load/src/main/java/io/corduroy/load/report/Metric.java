package io.corduroy.load.report;

import java.util.Locale;

/** A figure of a turn. Times are in microseconds, and costs are per message. */
public enum Metric {
    PER_SECOND("messages/s", false),
    SENT_PER_SECOND("sends/s", false),
    P50("p50", true),
    P99("p99", true),
    P999("p99.9", true),
    MAXIMUM("maximum", true),
    SEND_P50("send p50", true),
    SEND_P99("send p99", true),
    SERVER_CPU("server CPU/message", true),
    LEADER_CPU("leader CPU/message", true),
    CLIENT_CPU("client CPU/message", true),
    WAITS("server waits/message", false),
    FSYNCS("fsyncs/message", false),
    READ("bytes read/message", false),
    WRITTEN("bytes written/message", false),
    RESIDENT("server resident MiB", false);

    private final String title;
    private final boolean isTime;

    Metric(String title, boolean isTime) {
        this.title = title;
        this.isTime = isTime;
    }

    String title() {
        return title;
    }

    /** Formats a value with its unit and about three digits; a dash if it is unknown. */
    public String text(double value) {
        if (Double.isNaN(value)) {
            return "–";
        }
        if (!isTime) {
            return digits(value);
        }
        return value >= 1e6
                ? digits(value / 1e6) + " s"
                : value >= 1e3 ? digits(value / 1e3) + " ms" : digits(value) + " µs";
    }

    static String digits(double number) {
        String format =
                number >= 100 || number == 0 ? "%,.0f" : number >= 10 ? "%.1f" : number >= 0.1 ? "%.2f" : "%.3f";
        return String.format(Locale.ROOT, format, number);
    }
}
