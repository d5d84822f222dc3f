package io.corduroy.ra.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The archive's copy of the library behind an embedded broker's {@code metrics.http-port}. */
class PrometheusClientTest {

    @Test
    void worksAndLeavesWildFlyPreviewNothingToRewrite() throws Exception {
        List<URL> jars = new ArrayList<>();
        for (File jar :
                new File("target/corduroy-ra").listFiles(file -> file.getName().endsWith(".jar"))) {
            jars.add(jar.toURI().toURL());
        }
        try (URLClassLoader archive =
                new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Class<?> config = archive.loadClass("io.micrometer.prometheusmetrics.PrometheusConfig");
            Class<?> type = archive.loadClass("io.micrometer.prometheusmetrics.PrometheusMeterRegistry");
            Object registry = type.getConstructor(config)
                    .newInstance(config.getField("DEFAULT").get(null));
            type.getMethod("counter", String.class, String[].class).invoke(registry, "sent", new String[0]);
            byte[] counter = archive.getResourceAsStream("io/prometheus/metrics/core/metrics/Counter.class")
                    .readAllBytes();

            assertThat(type.getMethod("scrape").invoke(registry)).asString().contains("sent_total 0.0");
            assertThat(new String(counter, StandardCharsets.ISO_8859_1)).doesNotContain("javax/annotation");
        }
    }
}
