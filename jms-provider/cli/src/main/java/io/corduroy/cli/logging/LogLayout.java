package io.corduroy.cli.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import io.corduroy.client.url.UrlText;
import io.corduroy.server.text.Printable;
import io.corduroy.server.trace.TraceLoggers;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** One dated line per event. Control characters are escaped and stack traces indented, so a client's text cannot pose as an event. */
final class LogLayout extends LayoutBase<ILoggingEvent> {

    private final DateTimeFormatter time;

    LogLayout(ZoneId zone) {
        time = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT)
                .withZone(zone);
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        String logger = event.getLoggerName();
        String line = String.format(
                "%s %-5s %-18s %s%n",
                time.format(event.getInstant()),
                event.getLevel(),
                logger.startsWith(TraceLoggers.PARENT) ? "frames" : logger.substring(logger.lastIndexOf('.') + 1),
                Printable.line(masked(event, String.valueOf(event.getFormattedMessage()))));
        return event.getThrowableProxy() == null
                ? line
                : line
                        + Printable.lines(masked(event, ThrowableProxyUtil.asString(event.getThrowableProxy())))
                                .indent(2);
    }

    /** Other libraries log URLs with their passwords, as the client that {@code migrate} loads does. */
    static String masked(ILoggingEvent event, String text) {
        return event.getLoggerName().startsWith("io.corduroy") ? text : UrlText.withoutPasswordsInText(text);
    }
}
