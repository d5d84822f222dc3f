package io.corduroy.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.jndi.AdministeredObjects;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import javax.naming.NamingException;
import javax.naming.Reference;
import javax.naming.StringRefAddr;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Factories that are built as those of Artemis, Classic and Qpid are. */
class MigratedFactoryTest {
    private static final String URL = "failover:(tcp://a:1)";

    @ParameterizedTest
    @ValueSource(strings = {"secret", "", "tcp://password:1", "vm://password", "a&b=%"})
    void everyFormFindsTheUrlTheUserAndThePassword(String password) throws NamingException {
        CorduroyConnectionFactory classic = new CorduroyConnectionFactory();
        classic.setBrokerURL(URL);
        classic.setUserName("shop");
        classic.setPassword(password);
        CorduroyConnectionFactory qpid = new CorduroyXAConnectionFactory("other", password);
        qpid.setRemoteURI(URL);
        qpid.setUsername("shop");
        Reference tomcat = new Reference(CorduroyConnectionFactory.class.getName());
        tomcat.add(new StringRefAddr("brokerURL", URL));
        tomcat.add(new StringRefAddr("userName", "shop"));
        tomcat.add(new StringRefAddr("password", password));

        assertThat(List.of(
                        classic,
                        qpid,
                        resolve(tomcat),
                        new CorduroyXAConnectionFactory(URL, "shop", password),
                        new CorduroyXAConnectionFactory("shop", password, URL),
                        new CorduroyXAConnectionFactory("shop", password, URI.create(URL))))
                .extracting(each -> List.of(each.getBrokerURL(), each.getUserName(), each.getOption("password")))
                .containsOnly(List.of(URL, "shop", password));
    }

    @Test
    void nullCredentialsLeaveThoseOfTheUrl() {
        assertThat(new CorduroyConnectionFactory(null, null, "tcp://a:1?user=u").getUser())
                .isEqualTo("u");
        assertThat(new CorduroyConnectionFactory("tcp://a:1?user=u", null, (String) null).getUser())
                .isEqualTo("u");
    }

    @ParameterizedTest
    @CsvSource({
        "host,shop,hunter2",
        "host:61616,shop,tcp://hunter2",
        "${url},shop,tcp://hunter2",
        "tpc://a:1,shop,tcp://hunter2",
        ",shop,(hunter2",
        "shop,hunter2,host",
        "shop,hunter2,",
        "shop,tcp://a:1,hunter2"
    })
    void aBadUrlIsRejectedWithoutUsingOrShowingThePassword(String first, String second, String third) {
        assertThatThrownBy(() -> new CorduroyConnectionFactory(first, second, third))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
    }

    @Test
    void aUrlIsNotTakenForAUser() {
        assertThatThrownBy(() -> new CorduroyConnectionFactory(URL, "shop")).hasMessageContaining("looks like a URL");
    }

    @Test
    void everySetterNamesAKnownOption() throws ReflectiveOperationException {
        CorduroyConnectionFactory factory = new CorduroyConnectionFactory();
        for (Method setter : CorduroyMigrationSetters.class.getDeclaredMethods()) {
            if (Modifier.isPublic(setter.getModifiers())) {
                Object value = switch (setter.getParameterTypes()[0].getSimpleName()) {
                    case "boolean" -> !setter.getName().equals("setPreAcknowledge");
                    case "String" -> "JKS";
                    case "List" -> List.of("com.acme");
                    default -> 7;
                };
                setter.invoke(factory, value);
            }
        }

        assertThat(List.of("closeTimeoutMs", "sendTimeoutMs", "prefetchBytes", "connectTimeoutMs"))
                .extracting(factory::getOption)
                .containsOnly("7");
    }

    @Test
    void settersCombineWithTheUrlInAnyOrder() {
        CorduroyConnectionFactory factory = new CorduroyConnectionFactory();
        factory.setReconnectAttempts(11);
        factory.setBrokerURL("tcp://a:1?retryInterval=3000&deserializationDenyList=a.x&jms.trustAllPackages=true");
        factory.setDeserializationAllowList("a");
        factory.setTrustAllPackages(false);

        assertThat(factory.getReconnectTimeoutMs()).isEqualTo(30_000);
        assertThat(factory.getDeserialization().split(",", -1))
                .startsWith("!a.x", "!a.x.**", "a", "a.**")
                .doesNotContain("*");
    }

    @Test
    void anUnsupportedValueIsRejectedAndNotKept() {
        CorduroyConnectionFactory factory = new CorduroyConnectionFactory();

        assertThatThrownBy(() -> factory.setPreAcknowledge(true)).hasMessageContaining("preAcknowledge=true");
        assertThatThrownBy(() -> factory.setKeyStorePassword("ENC(hunter2)")).hasMessageNotContaining("hunter2");
        assertThat(factory.hasOption("tls.keyStorePassword")).isFalse();
    }

    @Test
    void settersSurviveSerializationAndJndi() throws Exception {
        CorduroyConnectionFactory factory = new CorduroyConnectionFactory();
        factory.setConsumerWindowSize(0);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(factory);
        }

        var copy = (CorduroyConnectionFactory)
                new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();

        assertThat(resolve(copy.getReference()).getPrefetch()).isZero();
    }

    private static CorduroyConnectionFactory resolve(Reference reference) throws NamingException {
        return (CorduroyConnectionFactory)
                Objects.requireNonNull(new AdministeredObjects().getObjectInstance(reference, null, null, null));
    }
}
