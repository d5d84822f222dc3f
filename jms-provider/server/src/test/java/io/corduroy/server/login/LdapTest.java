package io.corduroy.server.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSimpleBindRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryOperationInterceptor;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.OperationType;
import com.unboundid.ldap.sdk.ResultCode;
import io.corduroy.server.config.NodeConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JAAS logins against an in-process directory. */
@Tag("slow")
class LdapTest {
    private static final Authentication ALICE =
            Authentication.accepted(new Identity("alice", Set.of("billing", "operators")));

    private final Path directory;
    private final InMemoryDirectoryServer ldap;
    private final String url;
    private final Map<String, Integer> bindResults = new ConcurrentHashMap<>();

    LdapTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        InMemoryDirectoryServerConfig config = new InMemoryDirectoryServerConfig("dc=test");
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig("ldap", InetAddress.getLoopbackAddress(), 0, null));
        config.addAdditionalBindCredentials("cn=broker", "lookup");
        config.setAuthenticationRequiredOperationTypes(OperationType.SEARCH);
        config.addInMemoryOperationInterceptor(new InMemoryOperationInterceptor() {
            @Override
            public void processSimpleBindRequest(InMemoryInterceptedSimpleBindRequest bind) throws LDAPException {
                Integer result = bindResults.get(bind.getRequest().getBindDN());
                if (result != null) {
                    throw new LDAPException(ResultCode.valueOf(result));
                }
            }
        });
        ldap = new InMemoryDirectoryServer(config);
        ldap.add("dn: dc=test", "objectClass: domain", "dc: test");
        addUser("alice", "alice");
        addUser("Bob (external)", "bob");
        addUser("first twin", "twin");
        addUser("second twin", "twin");
        ldap.add(
                "dn: cn=billing,dc=test",
                "objectClass: groupOfNames",
                "member: cn=alice,dc=test",
                "member: cn=Bob (external),dc=test");
        ldap.add("dn: cn=operators,dc=test", "objectClass: groupOfNames", "member: cn=alice,dc=test");
        ldap.startListening();
        url = "ldap://127.0.0.1:" + ldap.getListenPort();
        Files.writeString(directory.resolve("bind"), "lookup\n");
    }

    private void addUser(String name, String uid) throws Exception {
        ldap.add(
                "dn: cn=" + name + ",dc=test",
                "objectClass: inetOrgPerson",
                "sn: " + uid,
                "uid: " + uid,
                "userPassword: right");
    }

    @AfterEach
    void stop() {
        ldap.shutDown(true);
    }

    private NodeConfig jaas(String text) throws IOException {
        return NodeConfig.defaults()
                .withAssignment("login.jaas="
                        + Files.writeString(directory.resolve("jaas file.conf"), text.replace('\'', '"')));
    }

    private NodeConfig ownModule(String options) throws IOException {
        return jaas("corduroy { io.corduroy.server.login.LdapLoginModule required url='" + url
                + "' bindDn='cn=broker' bindPasswordFile='"
                + directory.resolve("bind").toString().replace('\\', '/')
                + "' userBase='dc=test' groupBase='dc=test' timeoutMs='30000' " + options + "; };");
    }

    private static Authentication login(Authenticator authenticator, String user, String password) {
        return authenticator
                .identify(new Authenticator.Login(user, password, "127.0.0.1:1"))
                .toCompletableFuture()
                .join();
    }

    @Test
    void returnsTheDirectorysSpellingAndTheGroups() throws Exception {
        Authenticator authenticator = Authenticators.of(ownModule(""));

        assertThat(login(authenticator, "alice", "right")).isEqualTo(ALICE);
        assertThat(login(authenticator, " ALICE", "right")).isEqualTo(ALICE);
        assertThat(login(authenticator, "bob", "right").identity().groups()).containsExactly("billing");
        ldap.delete("cn=billing,dc=test");
        assertThat(login(authenticator, "bob", "right").identity()).isEqualTo(Identity.of("bob"));
    }

    @Test
    void rejectsWrongPasswordsAndNamesThatAreNotOneUser() throws Exception {
        Authenticator authenticator = Authenticators.of(ownModule("userFilter='(!(sn=bob))'"));

        for (String user : List.of("", "carol", "bob", "twin", "ali*", "alice)(uid=*")) {
            assertThat(login(authenticator, user, "right")).as(user).isEqualTo(Authentication.REJECTED);
        }
        assertThat(login(authenticator, "alice", "wrong")).isEqualTo(Authentication.REJECTED);
        assertThat(login(authenticator, "alice", "")).isEqualTo(Authentication.REJECTED);
    }

    @Test
    void aLockedOrDisabledUserIsRejectedButABusyDirectoryIsAnOutage() throws Exception {
        Authenticator authenticator = Authenticators.of(ownModule(""));

        for (int result : List.of(19, 49, 50, 53)) {
            bindResults.put("cn=alice,dc=test", result);
            assertThat(login(authenticator, "alice", "right" + result))
                    .as("result " + result)
                    .isEqualTo(Authentication.REJECTED);
        }
        for (int result : List.of(51, 52, 80)) {
            bindResults.put("cn=alice,dc=test", result);
            assertThat(login(authenticator, "alice", "right" + result))
                    .as("result " + result)
                    .isEqualTo(Authentication.BUSY);
        }
        assertThat(login(authenticator, "alice", "right49"))
                .as("remembered, so the busy directory is not asked")
                .isEqualTo(Authentication.REJECTED);
    }

    @Test
    void aLockedSearchAccountIsAnOutage() throws Exception {
        bindResults.put("cn=broker", 53);

        assertThat(login(Authenticators.of(ownModule("")), "alice", "right")).isEqualTo(Authentication.BUSY);
    }

    @Test
    void localUsersTakePrecedenceAndSurviveAnOutage() throws Exception {
        Path users = directory.resolve("users");
        Users.none()
                .with("bob", PasswordHash.of("local", 1_000, new SecureRandom()))
                .write(users);
        Authenticator authenticator = Authenticators.of(ownModule("").withAssignment("login.users=" + users));

        assertThat(login(authenticator, "alice", "right")).isEqualTo(ALICE);
        assertThat(login(authenticator, "bob", "right")).isEqualTo(Authentication.REJECTED);
        assertThat(login(authenticator, "BOB", "right")).isEqualTo(Authentication.REJECTED);
        ldap.shutDown(true);
        assertThat(login(authenticator, "alice", "right")).isEqualTo(Authentication.BUSY);
        assertThat(login(authenticator, "bob", "local").identity()).isEqualTo(Identity.of("bob"));
    }

    @Test
    void runsTheModuleOfTheJdk() throws Exception {
        Authenticator authenticator = Authenticators.of(
                jaas("other { com.sun.security.auth.module.LdapLoginModule required useSSL=false userProvider='" + url
                                + "/dc=test' authIdentity='cn={USERNAME},dc=test'; };")
                        .withAssignment("login.jaas-entry=other")
                        .withAssignment("login.jaas-group-classes=com.sun.security.auth.LdapPrincipal"));

        assertThat(login(authenticator, "alice", "right").identity())
                .isEqualTo(new Identity("alice", Set.of("cn=alice,dc=test")));
        assertThat(login(authenticator, "alice", "wrong")).isEqualTo(Authentication.REJECTED);
        ldap.shutDown(true);
        assertThat(login(authenticator, "alice", "right")).isEqualTo(Authentication.BUSY);
    }

    @Test
    void reportsConfigurationErrorsAtStartup() {
        assertThatThrownBy(() -> Authenticators.of(ownModule("userAtribute=cn")))
                .hasMessageContaining("userAttribute");
        assertThatThrownBy(() -> Authenticators.of(jaas("corduroy { a.B required; };")))
                .hasMessageContaining("a.B");
        assertThatThrownBy(() -> Authenticators.of(jaas("other { a.B required; };")))
                .hasMessageContaining("no entry");
        assertThatThrownBy(() -> Authenticators.of(jaas("corduroy { a.B required }")))
                .hasMessageContaining("[option key]"); // the JDK translates the rest
    }
}
