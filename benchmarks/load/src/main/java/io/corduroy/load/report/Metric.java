package io.corduroy.load.report;

import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** A metric that is compared. Its value is NaN if a run does not report it. */
enum Metric {
    PER_SECOND("messages/s", Unit.NUMBER, true, run -> run.number("perSecond")),
    P50("p50", Unit.MICROSECONDS, false, run -> run.number("p50us")),
    P99("p99", Unit.MICROSECONDS, false, run -> run.number("p99us")),
    P999("p99.9", Unit.MICROSECONDS, false, run -> run.number("p999us")),
    SEND_P99("send p99", Unit.MICROSECONDS, false, run -> run.number("sendP99us")),
    MAXIMUM("maximum", Unit.MICROSECONDS, false, run -> run.number("maxus")),
    SERVER_CPU("server CPU per message", Unit.MICROSECONDS, false, run -> run.perMessage("serverCpuMs") * 1e3),
    CLIENT_CPU("client CPU per message", Unit.MICROSECONDS, false, run -> run.perMessage("driverCpuMs") * 1e3),
    RESIDENT("server's resident memory", Unit.MEBIBYTES, false, run -> run.number("serverResidentKib") / 1024),
    /** The device's count, because Linux charges a process a whole folio for a small write. */
    WRITTEN("bytes written per message", Unit.NUMBER, false, run -> run.perMessage("diskWrittenBytes")),
    FSYNCS("fsyncs per message", Unit.NUMBER, false, run -> run.perMessage("forces")),
    WAITS("server's waits per message", Unit.NUMBER, false, run -> run.perMessage("serverWaits"));

    private enum Unit {
        NUMBER,
        MICROSECONDS,
        MEBIBYTES
    }

    private final String title;
    private final Unit unit;
    private final boolean moreIsBetter;

    @SuppressWarnings("ImmutableEnumChecker") // functions without state
    private final ToDoubleFunction<Run> value;

    Metric(String title, Unit unit, boolean moreIsBetter, ToDoubleFunction<Run> value) {
        this.title = title;
        this.unit = unit;
        this.moreIsBetter = moreIsBetter;
        this.value = value;
    }

    String title() {
        return title;
    }

    boolean moreIsBetter() {
        return moreIsBetter;
    }

    double of(Run run) {
        // The server of a running broker is not observed.
        boolean unknown =
                (this == SERVER_CPU || this == RESIDENT || this == WAITS) && run.number("serverResidentKib") == 0;
        return unknown ? Double.NaN : value.applyAsDouble(run);
    }

    /** Formats a value with its unit and about three digits; a dash if unknown. */
    String text(double metric) {
        if (Double.isNaN(metric)) {
            return "–";
        }
        return switch (unit) {
            case NUMBER -> digits(metric);
            case MICROSECONDS -> microseconds(metric);
            case MEBIBYTES -> digits(metric) + " MiB";
        };
    }

    static String microseconds(double us) {
        if (us >= 1e6) {
            return digits(us / 1e6) + " s";
        }
        return us >= 1e3 ? digits(us / 1e3) + " ms" : digits(us) + " µs";
    }

    static String digits(double number) {
        double size = Math.abs(number);
        return String.format(Locale.ROOT, size >= 100 || size == 0 ? "%,.0f" : size >= 10 ? "%.1f" : "%.2f", number);
    }
}
