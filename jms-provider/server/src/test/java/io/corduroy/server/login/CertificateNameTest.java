package io.corduroy.server.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.LoginSettings.CertificateName;
import io.corduroy.server.config.NodeConfig;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateNameTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CN=orders, O=Example|CN|orders",
                "CN=orders, O=Example|DN|CN=orders,O=Example",
                "CN=Doe\\, Jo+OU=x|CN|Doe, Jo",
                "O=x\\,CN=admin|CN|",
                "CN=a,CN=b|CN|",
                "CN=a+CN=b|CN|",
                "CN=a\\0Ab|CN|",
                "''|DN|"
            })
    void takesOnlyAnUnambiguousName(String subject, CertificateName part, @Nullable String user) {
        assertThat(CombinedAuthenticator.userName(new X500Principal(subject), part))
                .isEqualTo(Optional.ofNullable(user));
    }

    @Test
    void needsClientCertificatesToBeRequested() {
        assertThatThrownBy(() -> Authenticators.of(NodeConfig.defaults().withAssignment("login.certificate=cn")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("tls.client-auth");
    }
}
