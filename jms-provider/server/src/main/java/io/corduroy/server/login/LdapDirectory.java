package io.corduroy.server.login;

import io.corduroy.protocol.value.NearestName;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.SecretSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import javax.naming.AuthenticationException;
import javax.naming.Context;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.NoPermissionException;
import javax.naming.OperationNotSupportedException;
import javax.naming.PartialResultException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;
import javax.naming.directory.InvalidAttributeValueException;
import javax.naming.directory.SearchControls;
import javax.naming.directory.SearchResult;
import javax.naming.ldap.LdapName;
import javax.security.auth.login.FailedLoginException;

/** The options and queries of {@link LdapLoginModule}. */
@SuppressWarnings("BanJNDI") // reads attributes only: no object is looked up and no referral is followed
final class LdapDirectory {

    private static final String WHERE = "login.jaas, LdapLoginModule";
    private static final List<String> OPTIONS = List.of(
            "url",
            "bindDn",
            "bindPasswordFile",
            "bindPasswordEnv",
            "userBase",
            "userAttribute",
            "userFilter",
            "groupBase",
            "groupAttribute",
            "groupFilter",
            "timeoutMs");

    private final Map<String, ?> options;

    LdapDirectory(Map<String, ?> options) {
        this.options = options;
    }

    /** Checks the options without connecting, so that a node starts while the directory is down. */
    void validate() {
        for (String name : options.keySet()) {
            require(OPTIONS.contains(name), "unknown option \"" + name + "\"" + NearestName.hint(name, OPTIONS));
        }
        require(
                option("url", "").matches("(ldaps?://[^/ ]+/? *)+"),
                "url must be ldaps://HOST:PORT or ldap://HOST:PORT");
        require(options.containsKey("userBase"), "userBase is missing");
        require(timeoutMs().matches("[1-9][0-9]{0,5}"), "timeoutMs must be 1 to 999999");
        require(
                options.containsKey("groupBase")
                        || !(options.containsKey("groupFilter") || options.containsKey("groupAttribute")),
                "groupFilter and groupAttribute need groupBase");
        require(
                !(options.containsKey("bindPasswordFile") && options.containsKey("bindPasswordEnv")),
                "set only one of bindPasswordFile and bindPasswordEnv");
        require(
                option("bindDn", "").isEmpty() == bindPassword().isEmpty(),
                "bindDn and a password from bindPasswordFile or bindPasswordEnv must be set together");
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new ConfigException(WHERE + ": " + problem);
        }
    }

    /**
     * Empty if the password is wrong, or if the name does not match exactly one entry.
     *
     * @throws FailedLoginException if the directory refuses the account
     */
    Optional<Identity> authenticate(String user, String password) throws NamingException, FailedLoginException {
        DirContext directory = bind(option("bindDn", ""), bindPassword());
        try {
            String attribute = option("userAttribute", "uid");
            String filter = "(&(" + attribute + "={0})" + option("userFilter", "") + ")";
            List<SearchResult> found = search(directory, option("userBase", ""), filter, attribute, user);
            if (found.size() != 1 || !accepts(found.get(0).getNameInNamespace(), password)) {
                return Optional.empty();
            }
            // Directories ignore case and extra spaces; rights and limits need one spelling per user.
            List<String> names = values(found.get(0));
            String name =
                    names.stream().filter(user::equalsIgnoreCase).findFirst().orElse(names.get(0));
            return Optional.of(new Identity(name, groups(directory, found.get(0).getNameInNamespace(), name)));
        } finally {
            directory.close();
        }
    }

    private Set<String> groups(DirContext directory, String dn, String user) throws NamingException {
        Set<String> groups = new TreeSet<>();
        if (options.containsKey("groupBase")) {
            for (SearchResult group : search(
                    directory,
                    option("groupBase", ""),
                    option("groupFilter", "(member={0})"),
                    option("groupAttribute", "cn"),
                    dn,
                    user)) {
                groups.addAll(values(group));
            }
        }
        return groups;
    }

    private boolean accepts(String dn, String password) throws NamingException, FailedLoginException {
        if (dn.isEmpty() || password.isEmpty()) {
            return false; // the bind would be anonymous
        }
        try {
            bind(dn, password).close();
            return true;
        } catch (AuthenticationException e) {
            return false;
        } catch (InvalidAttributeValueException | NoPermissionException | OperationNotSupportedException e) {
            // Results 19, 50 and 53. The search has just succeeded, so they concern this account, not the directory.
            FailedLoginException refusal = new FailedLoginException("the account is locked or disabled");
            refusal.initCause(e);
            throw refusal;
        }
    }

    private DirContext bind(String dn, String password) throws NamingException {
        Properties environment = new Properties();
        environment.setProperty(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.ldap.LdapCtxFactory");
        environment.setProperty(Context.PROVIDER_URL, option("url", ""));
        environment.setProperty(Context.REFERRAL, "ignore");
        environment.setProperty(Context.SECURITY_AUTHENTICATION, dn.isEmpty() ? "none" : "simple");
        environment.setProperty(Context.SECURITY_PRINCIPAL, dn);
        environment.setProperty(Context.SECURITY_CREDENTIALS, password);
        environment.setProperty("com.sun.jndi.ldap.connect.timeout", timeoutMs());
        environment.setProperty("com.sun.jndi.ldap.read.timeout", timeoutMs());
        return new InitialDirContext(environment);
    }

    /** JNDI escapes the arguments as it puts them into the filter. */
    private static List<SearchResult> search(
            DirContext directory, String base, String filter, String attribute, Object... arguments)
            throws NamingException {
        SearchControls controls = new SearchControls();
        controls.setSearchScope(SearchControls.SUBTREE_SCOPE);
        controls.setReturningAttributes(new String[] {attribute});
        List<SearchResult> found = new ArrayList<>();
        NamingEnumeration<SearchResult> results = directory.search(new LdapName(base), filter, arguments, controls);
        try {
            while (results.hasMore()) {
                found.add(results.next());
            }
        } catch (PartialResultException e) {
            // Active Directory appends referrals to other naming contexts after the entries.
        } finally {
            results.close();
        }
        return found;
    }

    private static List<String> values(SearchResult entry) throws NamingException {
        List<String> values = new ArrayList<>();
        for (Attribute attribute : Collections.list(entry.getAttributes().getAll())) {
            for (Object value : Collections.list(attribute.getAll())) {
                if (value instanceof String text) {
                    values.add(text);
                }
            }
        }
        if (values.isEmpty()) {
            throw new NamingException("cannot read userAttribute or groupAttribute of " + entry.getNameInNamespace());
        }
        return values;
    }

    private String bindPassword() {
        if (options.containsKey("bindPasswordFile")) {
            return SecretSettings.read(option("bindPasswordFile", ""), WHERE + ": bindPasswordFile");
        }
        return System.getenv().getOrDefault(option("bindPasswordEnv", ""), "");
    }

    private String timeoutMs() {
        return option("timeoutMs", "3000");
    }

    private String option(String name, String defaultValue) {
        return options.get(name) instanceof String text ? text : defaultValue;
    }
}
