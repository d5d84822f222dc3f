package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.CommandProcess;
import java.util.List;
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
        List<String> options = List.of(option, "--add-exports=java.base/sun.net=ALL-UNNAMED");

        assertThat(CommandProcess.runMain(options, DnsCacheTest.class).succeeded())
                .isEqualTo(seconds);
    }
}
