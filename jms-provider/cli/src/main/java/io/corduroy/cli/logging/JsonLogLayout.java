package io.corduroy.cli.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import io.corduroy.cli.output.JsonRows;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats an event as one JSON object on one line, with Logstash's field names. */
final class JsonLogLayout extends LayoutBase<ILoggingEvent> {
    @Override
    public String doLayout(ILoggingEvent event) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put(
                "@timestamp", event.getInstant().truncatedTo(ChronoUnit.MILLIS).toString());
        fields.put("level", event.getLevel().toString());
        fields.put("logger_name", event.getLoggerName());
        fields.put("thread_name", event.getThreadName());
        fields.put("message", LogLayout.masked(event, String.valueOf(event.getFormattedMessage())));
        if (event.getThrowableProxy() != null) {
            fields.put("stack_trace", LogLayout.masked(event, ThrowableProxyUtil.asString(event.getThrowableProxy())));
        }
        return fields.entrySet().stream()
                .map(field -> JsonRows.string(field.getKey()) + ":" + JsonRows.string(field.getValue()))
                .collect(Collectors.joining(",", "{", "}\n"));
    }
}
