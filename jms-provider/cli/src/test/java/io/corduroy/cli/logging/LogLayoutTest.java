package io.corduroy.cli.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogLayoutTest {
    @Test
    void anEventIsOneDatedLineAndAnIndentedStackTrace() {
        LoggingEvent event = new LoggingEvent();
        event.setInstant(Instant.parse("2030-01-02T03:04:05.006Z"));
        event.setLevel(Level.INFO);
        event.setLoggerName("a.Name");
        event.setMessage("client=a\nb\u001b[2J");
        event.setThrowableProxy(new ThrowableProxy(new IOException("c\nd\u001b")));

        List<String> lines =
                new LogLayout(ZoneOffset.UTC).doLayout(event).lines().toList();

        assertThat(lines.get(0)).isEqualTo("2030-01-02T03:04:05.006Z INFO  Name               client=a\\nb\\u001b[2J");
        assertThat(lines.subList(1, lines.size())).contains("  d\\u001b").allMatch(line -> line.startsWith("  "));
    }

    @Test
    void inJsonAnEventAndItsStackTraceAreOneLine() {
        LoggingEvent event = new LoggingEvent();
        event.setInstant(Instant.parse("2030-01-02T03:04:05.006Z"));
        event.setLevel(Level.WARN);
        event.setLoggerName("a.Name");
        event.setMessage("\"a\"\nb");
        event.setThrowableProxy(new ThrowableProxy(new IOException("c")));

        assertThat(new JsonLogLayout().doLayout(event))
                .hasLineCount(1)
                .startsWith("{\"@timestamp\":\"2030-01-02T03:04:05.006Z\",\"level\":\"WARN\"")
                .contains("\"message\":\"\\\"a\\\"\\nb\",\"stack_trace\":\"java.io.IOException: c");
    }

    @Test
    void anotherLibrarysLinesShowNoPasswordFromAUrl() {
        LoggingEvent event = new LoggingEvent();
        event.setInstant(Instant.EPOCH);
        event.setLevel(Level.WARN);
        event.setLoggerName("org.apache.activemq.Transport");
        event.setMessage("cannot reach tcp://old?jms.password=s3cret after 3 attempts");
        event.setThrowableProxy(new ThrowableProxy(new IOException("invalid: tcp://ada:s3cret@old")));

        assertThat(List.of(new LogLayout(ZoneOffset.UTC).doLayout(event), new JsonLogLayout().doLayout(event)))
                .allSatisfy(text -> assertThat(text)
                        .contains("password=*** after 3 attempts")
                        .doesNotContain("s3cret"));
    }
}
