package io.corduroy.buildreport;

import java.lang.reflect.Field;
import java.util.Map;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Changes the levels of Maven's loggers during a build, for which Maven has no API. */
final class LogLevels {
    private LogLevels() {}

    /** Sets the level of a package's loggers, both those that exist and later ones. */
    static void set(String packageName, Level level) throws ReflectiveOperationException {
        ILoggerFactory factory = LoggerFactory.getILoggerFactory();
        Map<?, ?> loggers = (Map<?, ?>) fieldOf(factory, "loggerMap").get(factory);
        System.setProperty("org.slf4j.simpleLogger.log." + packageName, level.name());
        for (Map.Entry<?, ?> logger : loggers.entrySet()) {
            if (logger.getKey().toString().startsWith(packageName + ".")) {
                fieldOf(logger.getValue(), "currentLogLevel").setInt(logger.getValue(), level.toInt());
            }
        }
    }

    private static Field fieldOf(Object owner, String name) throws NoSuchFieldException {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        throw new NoSuchFieldException(name);
    }
}
