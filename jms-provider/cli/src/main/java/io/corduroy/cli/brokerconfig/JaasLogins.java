package io.corduroy.cli.brokerconfig;

import io.corduroy.server.config.ConfigException;
import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Converts an entry of {@code login.config} and the files that it names. No login module is loaded.
 *
 * @param roleWord what the broker's options call a role
 */
record JaasLogins(SourceFiles sources, TargetConfig target, String roleWord) {
    private static final String PACKAGE = "org\\.apache\\.activemq\\.(artemis\\.spi\\.core\\.security\\.)?jaas\\.";
    private static final String OPTION = "org.apache.activemq.jaas.";

    void convert(ConfigItem origin, String entryName) {
        target.access.requireLogin();
        List<ConfigItem> entries = sources.find("${java.security.auth.login.config:login.config}")
                .map(this::parse)
                .orElse(List.of());
        Optional<ConfigItem> used =
                entries.stream().filter(entry -> entry.name.equals(entryName)).findFirst();
        entries.stream()
                .filter(entry -> !used.equals(Optional.of(entry)))
                .forEach(entry -> entry.unnecessary("no converted element uses this entry"));
        if (used.isEmpty()) {
            origin.unsupported("no login.config with the entry \"" + entryName
                    + "\" is beside the file; copy it there with its user files, or use \"corduroy user add\"");
            return;
        }
        origin.converted("login.users");
        used.get().converted("login.users");
        List<ConfigItem> modules = used.get().children;
        boolean reached = true;
        for (int i = 0; i < modules.size(); i++) {
            ConfigItem module = modules.get(i);
            boolean sufficient = module.value().equals("sufficient");
            boolean decides =
                    reached && (sufficient || modules.stream().skip(i + 1L).noneMatch(JaasLogins::isRequired));
            if (!module.name.matches(PACKAGE + "(Properties|Guest)LoginModule")) {
                module.unsupported(
                        "its users cannot log in; set login.jaas for LDAP and other modules, or login.certificate, and give them roles with \"corduroy acl assign\"");
            } else if (!decides) {
                module.unsupported("another module takes part in its logins; use login.jaas or \"corduroy user add\"");
            } else if (module.name.endsWith("GuestLoginModule")) {
                guest(module);
                reached = Boolean.parseBoolean(module.take("credentialsInvalidate", "")) || !sufficient;
            } else {
                users(module);
            }
            reached &= !isRequired(module);
        }
    }

    private static boolean isRequired(ConfigItem module) {
        return !module.value().matches("sufficient|optional");
    }

    private void guest(ConfigItem module) {
        target.set(module, "login.anonymous", "true");
        module.converted("only a client without a user name is a guest; wrong credentials are rejected");
        module.child(OPTION + "guest.user").ifPresent(name -> name.unnecessary("a guest has no name"));
        target.access.assign(module, AccessConverter.ANONYMOUS, module.take(OPTION + "guest." + roleWord, "guests"));
    }

    private void users(ConfigItem module) {
        module.converted("login.users");
        Set<String> names = new TreeSet<>();
        // A line without a value may be a password that slipped onto its own line.
        file(module, "user")
                .ifPresent(file -> file.properties().forEach((name, password) -> {
                    if (target.access.user(
                                    sources.root(file.name(), password.isEmpty() ? "a line without a value" : name),
                                    name,
                                    password)
                            && !password.isEmpty()) {
                        names.add(name);
                    }
                }));
        file(module, roleWord)
                .ifPresent(file -> file.properties().forEach((role, members) -> {
                    ConfigItem item = sources.root(file.name(), role);
                    for (String member : members.split(",", -1)) {
                        if (names.contains(member)) {
                            target.access.assign(item, "user:" + member, role);
                        } else if (member.isEmpty()) {
                            item.unnecessary("an empty member");
                        } else {
                            item.unsupported("\"" + member
                                    + "\" is not a converted user (spaces count); use \"corduroy acl assign\"");
                        }
                    }
                }));
    }

    private Optional<SourceFiles.File> file(ConfigItem module, String kind) {
        String name = module.take(OPTION + "properties." + kind, kind);
        Optional<SourceFiles.File> file =
                sources.find(name.startsWith("/") ? name : module.take("baseDir", ".") + "/" + name);
        ConfigItem option = module.child(OPTION + "properties." + kind).orElse(module);
        file.ifPresentOrElse(found -> module.converted("read " + found.path()), () -> sources.missing(option));
        return file;
    }

    /** Reads entries of the form <code>NAME { CLASS FLAG KEY=VALUE; };</code>. A module's value is its flag. */
    private List<ConfigItem> parse(SourceFiles.File file) {
        StreamTokenizer in = new StreamTokenizer(new StringReader(file.text(StandardCharsets.UTF_8)));
        in.ordinaryChars('-', '9');
        "$_-.*0123456789".chars().forEach(c -> in.wordChars(c, c));
        in.slashSlashComments(true);
        in.slashStarComments(true);
        List<ConfigItem> entries = new ArrayList<>();
        try {
            while (in.nextToken() != StreamTokenizer.TT_EOF) {
                ConfigItem entry = sources.root(file.name() + ":" + in.lineno(), word(in));
                entries.add(entry);
                expect(in, '{');
                while (in.nextToken() != '}') {
                    ConfigItem module = new ConfigItem(file.name() + ":" + in.lineno(), word(in), sources.placeholders);
                    entry.children.add(module);
                    in.nextToken();
                    module.text.append(word(in).toLowerCase(Locale.ROOT));
                    while (in.nextToken() != ';') {
                        String key = word(in);
                        expect(in, '=');
                        in.nextToken();
                        module.children.removeAll(module.named(key)); // the last one counts
                        module.add(key, word(in));
                    }
                }
                expect(in, ';');
            }
        } catch (IOException e) {
            throw new ConfigException(file.name() + ":" + in.lineno() + ": invalid JAAS file: " + e.getMessage(), e);
        }
        return entries;
    }

    private static String word(StreamTokenizer in) throws IOException {
        if (in.sval == null) {
            throw new IOException("expected a name or a value");
        }
        return in.sval;
    }

    private static void expect(StreamTokenizer in, char symbol) throws IOException {
        if (in.nextToken() != symbol) {
            throw new IOException("expected " + symbol);
        }
    }
}
