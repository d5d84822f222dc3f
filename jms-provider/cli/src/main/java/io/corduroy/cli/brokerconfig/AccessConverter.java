package io.corduroy.cli.brokerconfig;

import io.corduroy.server.login.PasswordHash;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Users, roles and grants. If the original may restrict clients in a way that is not understood, no grant is written. */
final class AccessConverter {
    static final String ANONYMOUS = "anonymous";
    static final String TEMPORARY = "temporary:*";

    private record Grant(ConfigItem origin, String principal, String right, String pattern) {}

    private record Member(ConfigItem origin, String principal, String role) {}

    final Map<String, String> passwords = new TreeMap<>();

    private final Set<String> users = new TreeSet<>();
    private final Set<Grant> grants = new LinkedHashSet<>();
    private final List<Member> members = new ArrayList<>();
    private Optional<ConfigItem> doubt = Optional.empty();
    private boolean authenticated;
    private boolean enforced;

    void requireLogin() {
        authenticated = true;
    }

    void enforce() {
        requireLogin();
        enforced = true;
    }

    boolean needsLogin() {
        return authenticated;
    }

    boolean isEnforced() {
        return enforced;
    }

    void distrust(ConfigItem item) {
        enforce();
        doubt = doubt.or(() -> Optional.of(item));
        item.unsupported(
                "it may restrict clients, so NO RIGHTS ARE GRANTED; use \"corduroy acl grant\", or convert a copy without it"
                        + Advice.alternative(item.name).map(note -> "; " + note).orElse(""));
    }

    /** Whether a password is hashed, encrypted or computed, so that its text must not become the password. */
    static boolean isMasked(String password) {
        return password.contains("ENC(") || password.contains("#{");
    }

    /** Adds a user; false if the name cannot be given roles. */
    boolean user(ConfigItem origin, String name, String password) {
        if (!name.matches("(?!#)[^:*\\p{Cc}]{1,255}")
                || !name.equals(name.strip())
                || name.equals(ConfigImport.ADMINISTRATOR)
                || !users.add(name)) {
            origin.unsupported(
                    "the user name is repeated, reserved or invalid here; choose another with \"corduroy user add\"");
            return false;
        }
        if (password.isEmpty() || (isMasked(password) && !PasswordHash.isOfArtemis(password))) {
            origin.unsupported(
                    "the password is masked or empty; the user keeps its roles, and can log in after \"corduroy user add NAME --users "
                            + ConfigImport.USERS + "\"");
        } else {
            passwords.put(name, password);
            origin.converted("a user in " + ConfigImport.USERS);
        }
        return true;
    }

    void assign(ConfigItem origin, String principal, String role) {
        members.add(new Member(origin, principal, role.startsWith("role:") ? "role:" + role : role));
    }

    void grant(ConfigItem origin, String principal, String right, String pattern) {
        grants.add(new Grant(origin, principal, right, pattern));
    }

    void writeTo(DefinitionsFile file) {
        members.forEach(member -> file.add(member.origin, "roles", "principal", member.principal, "role", member.role));
        for (Grant grant : grants) {
            if (doubt.isPresent()) {
                grant.origin.unsupported("not granted because of " + doubt.get().name + " at " + doubt.get().place);
            } else {
                file.add(
                        grant.origin,
                        "grants",
                        "principal",
                        grant.principal,
                        "rights",
                        grant.right,
                        "on",
                        grant.pattern);
            }
        }
    }
}
