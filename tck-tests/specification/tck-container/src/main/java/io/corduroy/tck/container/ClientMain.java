package io.corduroy.tck.container;

import com.sun.ts.lib.harness.Status;
import com.sun.ts.lib.util.TestUtil;
import com.sun.ts.tests.common.base.EETest;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import javax.naming.InitialContext;

/** Runs in the application client container: executes each test whose name it reads, so that a class needs only one process. */
public final class ClientMain {

    /** Begins the line with a test's failure, which is empty if it passed. */
    static final String RESULT = "TCK RESULT:";

    private ClientMain() {}

    /**
     * Runs until its input ends.
     *
     * @param arguments the file with the tests' properties
     */
    public static void main(String[] arguments) throws Exception {
        Properties properties = new Properties();
        try (Reader file = Files.newBufferedReader(Path.of(arguments[0]))) {
            properties.load(file);
        }
        TestUtil.initNoLogging(properties); // otherwise the TCK listens for log records on every interface
        Class<?> type = Class.forName(properties.getProperty("test_classname"));
        PrintWriter log = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        BufferedReader names = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String name = names.readLine(); name != null; name = names.readLine()) {
            properties.setProperty("testName", name);
            log.println("TEST " + name);
            injectBeans(type);
            EETest test = type.asSubclass(EETest.class).getDeclaredConstructor().newInstance();
            Status status = test.run(new String[0], properties, log, log);
            log.println(RESULT + (status.isPassed() ? "" : status.toString()));
        }
        System.exit(0);
    }

    /** A test removes its stateful beans, because it expects a process of its own. */
    @SuppressWarnings("BanJNDI") // the application's own references
    private static void injectBeans(Class<?> type) throws Exception {
        for (Field field : type.getDeclaredFields()) {
            for (Annotation annotation : field.getAnnotations()) {
                if (annotation.annotationType().getName().equals("jakarta.ejb.EJB")
                        && Modifier.isStatic(field.getModifiers())) {
                    Object name = annotation.annotationType().getMethod("name").invoke(annotation);
                    field.setAccessible(true);
                    field.set(null, InitialContext.doLookup("java:comp/env/" + name));
                }
            }
        }
    }
}
