package io.corduroy.spring;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * What a start makes of some property sources, without starting a broker.
 *
 * @param lines the log lines and the refusals, each after INFO, WARN or REFUSED
 * @param result empty if the start is refused
 */
record Start(List<String> lines, Optional<BootKeys> result) {

    static PropertySource<?> file(String... assignments) {
        return new MapPropertySource("file " + List.of(assignments), parse(assignments));
    }

    static PropertySource<?> variables(String... assignments) {
        return new SystemEnvironmentPropertySource("systemEnvironment", parse(assignments));
    }

    private static Map<String, Object> parse(String... assignments) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (String assignment : assignments) {
            String[] parts = assignment.split("=", 2);
            values.put(parts[0], parts[1]);
        }
        return values;
    }

    static Start with(String... assignments) {
        return with(file(assignments));
    }

    /** Earlier sources override later ones. */
    static Start with(PropertySource<?>... sources) {
        ConfigurableEnvironment environment = new AbstractEnvironment() {};
        List.of(sources).forEach(environment.getPropertySources()::addLast);
        CorduroyProperties own = Binder.get(environment).bindOrCreate("corduroy", CorduroyProperties.class);
        Logger logger = (Logger) LoggerFactory.getLogger(BootKeys.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.setLevel(Level.INFO);
        logger.setAdditive(false);
        logger.addAppender(log);
        List<String> lines = new ArrayList<>();
        Optional<BootKeys> result = Optional.empty();
        try {
            result = Optional.of(BootKeys.apply(own, environment));
        } catch (IllegalArgumentException e) {
            String.valueOf(e.getMessage()).lines().forEach(line -> lines.add("REFUSED " + line));
        } finally {
            logger.detachAppender(log);
        }
        log.list.forEach(event -> lines.add(event.getLevel() + " " + event.getFormattedMessage()));
        return new Start(lines, result);
    }

    CorduroyProperties properties() {
        return result.orElseThrow(() -> new AssertionError(lines)).properties();
    }

    Map<String, String> options() {
        return RelaxedNames.options(properties().options());
    }

    String text() {
        return String.join("\n", lines);
    }
}
