package io.corduroy.load.bench;

import io.corduroy.load.Result;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The result of one contender in one round.
 *
 * @param offered the fixed rate of the load, or 0
 * @param server the server's resource use during the measurement
 * @param driver the client process's resource use
 * @param calls the server's system calls, if they could be counted
 * @param writtenBytes bytes written to the disk, if known
 * @param settings of the server, both virtual machines and the load
 */
record Measurement(
        String scenario,
        String contender,
        int round,
        int offered,
        Result result,
        ResourceUsage server,
        ResourceUsage driver,
        Optional<SyscallCounts> calls,
        OptionalLong writtenBytes,
        String settings) {

    private static final double KEPT_UP = 0.95;

    double p(double percentile) {
        return result.latencies().getValueAtPercentile(percentile) / 1e3;
    }

    /** Whether the broker fell behind the fixed rate, which makes latency depend on the length of the turn. */
    boolean isSaturated() {
        return result.perSecond() < KEPT_UP * offered;
    }

    double send(double percentile) {
        return result.sends().getTotalCount() == 0 ? Double.NaN : result.sends().getValueAtPercentile(percentile) / 1e3;
    }

    /** One line of {@code results.jsonl}. */
    String asJson() {
        return String.format(
                Locale.ROOT,
                "{\"scenario\":\"%s\",\"contender\":\"%s\",\"round\":%d,\"perSecond\":%.1f,\"received\":%d,"
                        + "\"p50us\":%.1f,\"p99us\":%.1f,\"p999us\":%.1f,\"maxus\":%.1f,\"lost\":%d,\"duplicates\":%d,"
                        + "\"disordered\":%d,\"serverCpuMs\":%d,\"leaderCpuMs\":%d,\"serverResidentKib\":%d,"
                        + "\"serverWaits\":%d,\"driverCpuMs\":%d,\"driverResidentKib\":%d,\"driverWaits\":%d,%s%s%s%s\"settings\":\"%s\"}",
                scenario,
                contender,
                round,
                result.perSecond(),
                result.received(),
                p(50),
                p(99),
                p(99.9),
                p(100),
                result.lost(),
                result.duplicates(),
                result.disordered(),
                server.cpuMs(),
                server.firstCpuMs(),
                server.residentKib(),
                server.waits(),
                driver.cpuMs(),
                driver.residentKib(),
                driver.waits(),
                offered == 0 ? "" : "\"offered\":" + offered + ",\"saturated\":" + isSaturated() + ",",
                result.sends().getTotalCount() == 0
                        ? ""
                        : "\"sendP50us\":" + send(50) + ",\"sendP99us\":" + send(99) + ",",
                calls.map(each -> String.format(
                                "\"forces\":%d,\"writes\":%d,\"submits\":%d,",
                                each.fsyncs(), each.writes(), each.submits()))
                        .orElse(""),
                writtenBytes.isPresent() ? "\"diskWrittenBytes\":" + writtenBytes.getAsLong() + "," : "",
                settings.replace("\\", "\\\\").replace("\"", "\\\""));
    }
}
