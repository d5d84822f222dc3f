package io.corduroy.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyTokenProvider;
import io.corduroy.ra.BrokerAccess;
import org.junit.jupiter.api.Test;

/** A bean whose {@code connectionFactoryLookup} names a plain client factory. */
class LookedUpFactoryTest {
    private final CorduroyConnectionFactory plain = new CorduroyConnectionFactory("corduroy://broker?prefetch=5");

    LookedUpFactoryTest() {
        plain.setUser("alice");
        plain.setPassword("wonder");
        plain.setOption("heartbeatMs", "700");
    }

    @Test
    void takesWhatWasSetThroughSetters() {
        CorduroyConnectionFactory factory = EndpointConnector.factoryLike(plain, BrokerAccess.UNSAID);

        assertThat(factory.getUser()).isEqualTo("alice");
        assertThat(factory.getOption("password")).isEqualTo("wonder");
        assertThat(factory.getOption("heartbeatMs")).isEqualTo("700");
        assertThat(factory.getPrefetch()).isEqualTo(5);
    }

    @Test
    void takesTheTokenProviderUnlessTheBeanHasItsOwnLoginOrBroker() {
        CorduroyTokenProvider tokens = () -> "token";
        plain.setPassword(null);
        plain.setTokenProvider(tokens);

        assertThat(EndpointConnector.factoryLike(plain, BrokerAccess.UNSAID).getTokenProvider())
                .isSameAs(tokens);
        assertThat(new BrokerAccess[] {
                    new BrokerAccess("corduroy://other", null, null, null),
                    new BrokerAccess(null, "bob", null, null),
                    new BrokerAccess(null, null, "secret", null)
                })
                .allMatch(own -> EndpointConnector.factoryLike(plain, own).getTokenProvider() == null);
    }

    @Test
    void aUserOfTheBeanDoesNotGetTheFactorysPassword() {
        CorduroyConnectionFactory factory =
                EndpointConnector.factoryLike(plain, new BrokerAccess(null, "bob", null, null));

        assertThat(factory.getUser()).isEqualTo("bob");
        assertThat(factory.hasOption("password")).isFalse();
    }
}
