package io.corduroy.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.corduroy.client.config.BrokerUrl;
import io.corduroy.client.config.ClientOptions;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class UrlPasswordsTest {

    /** Each has a mark on both sides of a character that a user may forget to escape. */
    private static final List<String> PASSWORDS = Stream.concat(
                    Stream.of("QX", "QX&QX=QX", "12,QX", "12/QX", "12?QX", "QX;QX=QX"),
                    ":/?#@&=;,% ()\"\n".chars().mapToObj(c -> "QX" + (char) c + "QX"))
            .toList();

    static Stream<String> templates() {
        return Stream.of(
                "corduroy://ada:PW@host:9750",
                "corduroy://ada:PW@host",
                "corduroy://:PW@host",
                "corduroy+ssl://a:1,ada@example.com:PW@[::1]:2?prefetch=1",
                "amqp://ada:PW@host/vhost",
                "ada:PW@host",
                "corduroy:/ada:PW@host",
                "tcp://ada:PW@host:61616",
                "failover:(tcp://a:1,tcp://ada:PW@b:2)?randomize=false",
                "vm://ada:PW@name",
                "corduroy://host?password=PW",
                "corduroy://host?user=ada&password=PW&prefetch=many",
                "corduroy://host?Password=PW",
                "corduroy://host?password:PW",
                "corduroy://host?prefetch=1;password=PW",
                "corduroy://host?user=ada?password=PW",
                "corduroy://host:1&password=PW",
                "corduroy://host;password=PW",
                "corduroy+ssl://host?tls.keyStorePassword=PW",
                "corduroy:embedded:?node.cluster.secret=PW",
                "cordury://host?password=PW",
                "tcp://host?jms.password=PW&bogus=1",
                "tcp://host?pwd=PW",
                "tcp://host?daemon=true?password=PW",
                "(tcp://a?password=PW,tcp://b");
    }

    @ParameterizedTest
    @MethodSource("templates")
    void neitherAnErrorNorADescriptionShowsThePassword(String template) {
        for (String password : PASSWORDS) {
            String url = template.replace("PW", password);
            StringWriter shown = new StringWriter();

            Throwable failure = catchThrowable(() -> shown.append(new CorduroyConnectionFactory(url).toString())
                    .append(BrokerUrl.parse(url).toString())
                    .append(BrokerUrl.parse(url).addresses().toString())
                    .append(ClientOptions.of(BrokerUrl.parse(url).options()).toString()));

            if (failure != null) {
                assertThat(failure).isInstanceOf(IllegalArgumentException.class);
                failure.printStackTrace(new PrintWriter(shown));
            }
            assertThat(shown.toString()).as(url).doesNotContain("QX");
        }
    }

    @Test
    void credentialsBeforeTheHostAreRefusedWithTheAlternative() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BrokerUrl.parse("corduroy://ada:secret@host:9750"))
                .withMessageContainingAll("corduroy://ada:***@host:9750", "?user=NAME&password=");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "corduroy://a:1,[::1]:2?user=ada@example.com&prefetch=1",
                "failover:(tcp://a:1,tcp://b:2)?jms.userName=ada@example.com",
                "corduroy:embedded:/home/ada@example.com/data"
            })
    void otherPartsStayReadable(String url) {
        assertThat(new CorduroyConnectionFactory(url).toString()).contains(url);
    }
}
