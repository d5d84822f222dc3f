package io.corduroy.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UndeploymentTest {

    private static final class EJBComponentUnavailableException extends RuntimeException {}

    private static final class ContextNotActiveException extends RuntimeException {
        ContextNotActiveException(String scope) {
            super("no context for @" + scope);
        }
    }

    @Test
    void recognizesTheServersExceptionsEvenIfWrapped() {
        assertThat(Undeployment.explains(new EJBComponentUnavailableException()))
                .isTrue();
        assertThat(Undeployment.explains(
                        new RuntimeException(new RuntimeException(new ContextNotActiveException("TransactionScoped")))))
                .isTrue();
    }

    @Test
    void blamesTheBeanForEverythingElse() {
        assertThat(Undeployment.explains(new ContextNotActiveException("SessionScoped")))
                .isFalse();
        assertThat(Undeployment.explains(new IllegalArgumentException("EJBComponentUnavailableException")))
                .isFalse();
    }
}
