package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Asks the JDK for the times that it has settled on, which it does once in a process. */
class DnsCacheTest {
    public static void main(String[] arguments) throws ReflectiveOperationException {
        DnsCache.shorten();
        Class<?> policy = Class.forName("sun.net.InetAddressCachePolicy");
        System.out.print(policy.getMethod("get").invoke(null) + " "
                + policy.getMethod("getNegative").invoke(null));
    }

    @ParameterizedTest
    @CsvSource({"-Xshare:auto, 2 2", "-Dsun.net.inetaddr.negative.ttl=7, 2 7", "-Dsun.net.inetaddr.ttl=9, 9 2"})
    void keepsFoundAndMissingRecordsForTwoSecondsUnlessToldOtherwise(String option, String seconds) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        option,
                        "--add-exports=java.base/sun.net=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        DnsCacheTest.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo(seconds);
    }
}
