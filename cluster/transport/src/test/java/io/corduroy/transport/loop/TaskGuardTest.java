package io.corduroy.transport.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

class TaskGuardTest {

    @Test
    void outlivesAnErrorAndAFailureToLogIt() {
        Error error = new StackOverflowError();
        List<Object> logged = new ArrayList<>();
        Logger broken = (Logger) Proxy.newProxyInstance(
                Logger.class.getClassLoader(), new Class<?>[] {Logger.class}, (proxy, method, arguments) -> {
                    logged.addAll(List.of(arguments));
                    throw new OutOfMemoryError("of a test");
                });

        TaskGuard.run(broken, "a step", () -> {
            throw error;
        });

        assertThat(logged).contains("a step", error);
    }
}
