package io.corduroy.cli.logging;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;

/**
 * Sets up logging to standard error, one line per event, since standard output carries results. The level comes from
 * {@code CORDUROY_LOG} and defaults to info. A Logback file, named by {@code -Dlogback.configurationFile=FILE} or on
 * the class path, takes precedence.
 *
 * <p>This is code because parsing such a file takes a fifth of the server's startup time.
 */
public final class LogToConsole extends ContextAwareBase implements Configurator {

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (hasFile()) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        LayoutWrappingEncoder<ILoggingEvent> lines = new LayoutWrappingEncoder<>();
        lines.setContext(context);
        String format = System.getenv().getOrDefault("CORDUROY_LOG_FORMAT", "text");
        lines.setLayout(format.equalsIgnoreCase("json") ? new JsonLogLayout() : new LogLayout(ZoneId.systemDefault()));
        lines.setCharset(StandardCharsets.UTF_8);
        lines.start();
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(context);
        console.setTarget("System.err");
        console.setEncoder(lines);
        if (!Boolean.getBoolean("corduroy.audit.all")) {
            AuditRepeats repeats = new AuditRepeats(lines, System::nanoTime);
            context.putObject(AuditRepeats.class.getName(), repeats);
            console.addFilter(repeats);
        }
        console.start();
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.toLevel(System.getenv("CORDUROY_LOG"), Level.INFO));
        root.addAppender(console);
        context.getLogger("io.corduroy.audit").setLevel(Level.INFO); // whatever CORDUROY_LOG says
        context.getLogger("io.netty").setLevel(Level.WARN);
        if (!format.matches("(?i)text|json|")) {
            System.err.println("CORDUROY_LOG_FORMAT must be text or json; using text"); // logging is not ready yet
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static boolean hasFile() {
        ClassLoader classPath = LogToConsole.class.getClassLoader();
        return System.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY) != null
                || classPath.getResource(ClassicConstants.TEST_AUTOCONFIG_FILE) != null
                || classPath.getResource(ClassicConstants.AUTOCONFIG_FILE) != null;
    }
}
