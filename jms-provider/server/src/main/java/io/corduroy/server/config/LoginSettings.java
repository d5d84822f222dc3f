package io.corduroy.server.config;

import java.nio.file.Path;
import java.util.Optional;

/** The settings for authentication by JAAS and by client certificates, and the superusers. */
public final class LoginSettings {

    /** The part of a client certificate that is the user name. */
    public enum CertificateName {
        /** Certificates do not identify users. */
        NONE,
        /** The subject's common name. */
        CN,
        /** The whole subject in RFC 2253 form. */
        DN
    }

    public static final Setting<CertificateName> CERTIFICATE = Setting.of(
            "login.certificate",
            ValueType.oneOf(CertificateName.class),
            CertificateName.NONE,
            "Identify a client that gives no user name by its certificate: the common name (cn) or the whole subject (dn).",
            "Needs tls.client-auth.");

    public static final Setting<Optional<Path>> JAAS = Setting.of(
            "login.jaas",
            ValueType.path(),
            Optional.empty(),
            "JAAS configuration file, for LDAP and other login modules. It checks the users that are neither in login.users nor stored in the cluster.");

    public static final Setting<String> JAAS_ENTRY =
            Setting.of("login.jaas-entry", ValueType.text("any text"), "corduroy", "Name of the entry in login.jaas.");

    public static final Setting<String> JAAS_GROUP_CLASSES = Setting.of(
            "login.jaas-group-classes",
            ValueType.text("class names separated by commas"),
            "GroupPrincipal, RolePrincipal",
            "Classes of the JAAS principals that are groups, with or without their package.");

    public static final Setting<String> SUPERUSERS = Setting.of(
            "login.superusers",
            ValueType.text("user names separated by semicolons"),
            "",
            "Users who have every right and no limits on this node, regardless of the access rules.");

    public static final Setting<Boolean> IGNORE_STORED_USERS = Setting.of(
            "login.ignore-stored-users",
            ValueType.flag(),
            false,
            "Serve data that has stored users although no authentication is configured. Every client is then anonymous.");

    private LoginSettings() {}
}
