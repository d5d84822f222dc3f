package io.corduroy.oauth;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.InProcessCommand;
import io.corduroy.client.CorduroyTokenProvider;
import io.corduroy.ra.outbound.CorduroyManagedConnectionFactory;
import io.corduroy.spring.CorduroyAutoConfiguration;
import io.corduroy.spring.CorduroyProperties;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** Client credentials and callbacks in the starter, the adapter and the command. */
@Tag("slow")
public class IntegrationsTest extends OAuthFixture {
    private static final AtomicReference<String> TOKEN = new AtomicReference<>();

    /** Named in an option. */
    public static final class NamedProvider implements CorduroyTokenProvider {
        @Override
        public String token() {
            return TOKEN.get();
        }
    }

    @Test
    void theStarterTakesOptionsOrABean() throws Exception {
        String url = server().url();
        var byOptions = context(Map.of(
                "corduroy.url",
                url,
                "corduroy.options.oauth.token-url",
                provider.issuer() + "/token",
                "corduroy.options.oauth.client-id",
                "shop",
                "corduroy.options.oauth.client-secret",
                Provider.SECRET,
                "corduroy.options.oauth.scope",
                "corduroy"));
        var byBean = context(Map.of("corduroy.url", url));
        byBean.registerBean(CorduroyTokenProvider.class, () -> () -> provider.token(Map.of()));

        for (var context : List.of(byOptions, byBean)) {
            try (context) {
                context.refresh();
                show(context.getBean(CorduroyProperties.class));
                assertRoundTrip(context.getBean(ConnectionFactory.class).createConnection());
            }
        }
    }

    @Test
    void theAdapterTakesOptionsOrAClass() throws Exception {
        String url = server().url();
        TOKEN.set(provider.token(Map.of()));

        for (String options : List.of(
                provider.clientOptions(),
                "?oauth.tokenProvider=" + NamedProvider.class.getName(),
                provider.clientOptions().replace("://", ":/"))) { // as Open Liberty passes it
            CorduroyManagedConnectionFactory configuration = new CorduroyManagedConnectionFactory();
            configuration.setUrl(url + options);
            show(configuration);
            try (Connection connection =
                    ((ConnectionFactory) configuration.createConnectionFactory()).createConnection()) {
                assertRoundTrip(connection);
            }
        }
    }

    @Test
    void theCommandTakesTheOptionsInEachUrlSyntax() throws Exception {
        String url = server().url();
        String artemis = url.replace("corduroy:", "tcp:");

        for (String each : List.of(url, artemis, "failover:(" + artemis + ")")) {
            InProcessCommand run = InProcessCommand.run(
                    "queue", "list", "--url", each + provider.clientOptions() + "&oauth.clientAuth=post");
            assertThat(run.status()).as(show(run)).isZero();
        }
    }

    private static AnnotationConfigApplicationContext context(Map<String, Object> properties) {
        var context = new AnnotationConfigApplicationContext();
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        context.register(CorduroyAutoConfiguration.class);
        return context;
    }
}
