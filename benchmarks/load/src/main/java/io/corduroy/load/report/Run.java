package io.corduroy.load.report;

import io.corduroy.load.Result;
import java.util.Locale;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * One turn of a contender.
 *
 * @param round the same for the turns that were taken side by side
 * @param offered the fixed rate of the load, or 0
 * @param used what the processes have used in the whole measurement, as far as it is known
 * @param settings of the servers, the driver and the load
 */
public record Run(
        String scenario,
        String contender,
        int round,
        int offered,
        Result result,
        Map<Metric, Double> used,
        String settings) {

    private static final double KEPT_UP = 0.95;

    /** The value of a metric; NaN if it is unknown. */
    public double value(Metric metric) {
        double total = used.getOrDefault(metric, Double.NaN);
        return switch (metric) {
            case PER_SECOND -> result.perSecond();
            case SENT_PER_SECOND -> result.sent() == 0 ? Double.NaN : result.sent() / result.seconds();
            case P50 -> microseconds(result.latencies(), 50);
            case P99 -> microseconds(result.latencies(), 99);
            case P999 -> microseconds(result.latencies(), 99.9);
            case MAXIMUM -> microseconds(result.latencies(), 100);
            case SEND_P50 -> microseconds(result.sends(), 50);
            case SEND_P99 -> microseconds(result.sends(), 99);
            case RESIDENT -> total;
            default -> result.received() == 0 ? Double.NaN : total / result.received();
        };
    }

    static double microseconds(Histogram latencies, double percentile) {
        return latencies.getMaxValue() == 0 ? Double.NaN : latencies.getValueAtPercentile(percentile) / 1e3;
    }

    /** Whether the broker fell behind the fixed rate, which makes latency depend on the length of the turn. */
    boolean isSaturated() {
        return result.perSecond() < KEPT_UP * offered;
    }

    /** One line for the console. */
    public String text() {
        return "%-20s round %d  %-14s %10s/s  p50 %8s  p99 %8s%s%s"
                .formatted(
                        scenario,
                        round,
                        contender,
                        Metric.digits(result.perSecond()),
                        Metric.P50.text(value(Metric.P50)),
                        Metric.P99.text(value(Metric.P99)),
                        isSaturated() ? "  SATURATED: " + offered + "/s were offered" : "",
                        result.isRight() ? "" : "  WRONG: " + result.faults());
    }

    String asJson() {
        StringBuilder json =
                new StringBuilder("{\"scenario\":" + quoted(scenario) + ",\"contender\":" + quoted(contender));
        json.append(",\"round\":" + round + ",\"offered\":" + offered + ",\"received\":" + result.received());
        json.append(",\"lost\":" + result.lost() + ",\"duplicates\":" + result.duplicates() + ",\"disordered\":"
                + result.disordered());
        for (Metric metric : Metric.values()) {
            if (Double.isFinite(value(metric))) {
                json.append("," + quoted(metric.name().toLowerCase(Locale.ROOT)) + ":" + (float) value(metric));
            }
        }
        return json + ",\"settings\":" + quoted(settings) + "}";
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
