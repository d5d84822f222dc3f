package io.corduroy.cli.setup;

import io.corduroy.cli.brokerconfig.ConfigImport;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.definitions.Definitions;
import io.corduroy.cli.definitions.DefinitionsWriter;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.login.Account;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import io.corduroy.server.text.TextLines;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The directory of a cluster's set-up. Each operation plans all its files, and then writes them.
 *
 * @param given the user's certificates for clients, if the cluster's own are not to serve them
 * @param life of a new certificate
 */
record ClusterFolder(
        Path directory, Optional<GivenCertificates> given, Instant now, Duration life, SecureRandom random) {
    static final String CA = "ca.crt";
    static final String SECRET = "cluster.secret";
    static final String NODE_IDENTITY = "node";

    private static final String GIVEN_IDENTITY = "server";
    private static final String AUTHORITY = "authority/ca";

    /** What the folders of all nodes have in common. */
    private record Shared(
            Authority authority, NodeTemplate template, String secret, String users, String definitions) {}

    Path folderOf(Host host) {
        return directory.resolve("nodes").resolve(host.name());
    }

    private Path configOf(Host host) {
        return folderOf(host).resolve(ConfigImport.CONFIGURATION);
    }

    /** The nodes that it has, by number. */
    NavigableMap<Integer, Host> nodes() throws IOException {
        NavigableMap<Integer, Host> nodes = new TreeMap<>();
        if (Files.isDirectory(directory.resolve("nodes"))) {
            try (DirectoryStream<Path> folders = Files.newDirectoryStream(directory.resolve("nodes"))) {
                for (Path folder : folders) {
                    Host host = new Host(String.valueOf(folder.getFileName()));
                    if (Files.exists(configOf(host))) {
                        Host twin = nodes.put(
                                NodeTemplate.idIn(configOf(host).toString(), TextLines.read(configOf(host))), host);
                        if (twin != null) {
                            throw new ConfigException(folder + " and " + folderOf(twin) + " have the same node.id");
                        }
                    }
                }
            }
        }
        return nodes;
    }

    /** @param users those of a converted broker */
    ClientFiles create(List<Host> hosts, NodeTemplate template, Users users, Definitions definitions)
            throws IOException, GeneralSecurityException {
        NewFiles files = new NewFiles(directory);
        Authority authority = Authority.create(now, random);
        files.add(AUTHORITY, authority.identity());

        String administrator = Account.generatePassword(random);
        String prometheus = Account.generatePassword(random);
        // One round is enough for a generated password.
        Users all = users.with(ConfigImport.ADMINISTRATOR, PasswordHash.of(administrator, 1, random))
                .with(ClientFiles.PROMETHEUS_USER, PasswordHash.of(prometheus, 1, random));
        addNodes(
                files,
                new TreeMap<>(),
                hosts,
                new Shared(
                        authority,
                        template,
                        Account.generatePassword(random) + "\n",
                        all.text(),
                        DefinitionsWriter.format(definitions.enforcing())));

        ClientFiles clients = new ClientFiles(
                hosts,
                template,
                given.isPresent()
                        ? given.get().issuers()
                        : Optional.of(authority.identity().certificate()));
        clients.addForApplications(files);
        clients.addForAdministrator(files, directory.toAbsolutePath().normalize(), administrator);
        clients.addForPrometheus(files, prometheus);
        files.write();
        return clients;
    }

    /** The new nodes get the settings and users of the first one. Returns all nodes. */
    Map<Integer, Host> add(List<Host> hosts) throws IOException, GeneralSecurityException {
        NavigableMap<Integer, Host> nodes = nodes();
        Host first = nodes.firstEntry().getValue();
        if (hasGivenIdentity(first) != given.isPresent()) {
            throw new ConfigException(
                    given.isPresent()
                            ? ownCertificates()
                            : "the nodes use your certificates, so a new one needs --certificates too");
        }
        NewFiles files = new NewFiles(directory);
        addNodes(
                files,
                nodes,
                hosts,
                new Shared(
                        authority(),
                        new NodeTemplate(configOf(first).toString(), TextLines.read(configOf(first)), List.of()),
                        TextLines.read(folderOf(first).resolve(SECRET)),
                        Users.read(folderOf(first).resolve(ConfigImport.USERS)).text(),
                        TextLines.read(folderOf(first).resolve(ConfigImport.DEFINITIONS))));
        files.write();
        return nodes;
    }

    /** Returns the new directory, which has a folder for each of the nodes. */
    Path renew(List<Host> hosts) throws IOException, GeneralSecurityException {
        String renewal = "renewed-"
                + DateTimeFormatter.ofPattern("uuuu-MM-dd-HHmmss", Locale.ROOT).format(now.atOffset(ZoneOffset.UTC));
        Authority authority = authority();
        NewFiles files = new NewFiles(directory);
        for (Host host : hosts) {
            if (given.isPresent() && !hasGivenIdentity(host)) {
                throw new ConfigException(ownCertificates());
            }
            addIdentities(files, renewal + "/" + host + "/", host, authority);
        }
        files.write();
        return directory.resolve(renewal);
    }

    private static String ownCertificates() {
        return "the clients of this cluster trust only its own CA, so omit --certificates";
    }

    boolean hasGivenIdentity(Host host) {
        return Files.exists(folderOf(host).resolve(GIVEN_IDENTITY + ".crt"));
    }

    private Authority authority() throws IOException, GeneralSecurityException {
        Path key = directory.resolve(AUTHORITY + ".key");
        if (Files.notExists(key)) {
            throw new CommandFailure(
                    ExitCode.NOT_FOUND, key + " is missing; it is needed to sign a node's certificate");
        }
        return Authority.read(directory.resolve(AUTHORITY + ".crt"), key);
    }

    private void addNodes(NewFiles files, NavigableMap<Integer, Host> nodes, List<Host> hosts, Shared shared)
            throws IOException, GeneralSecurityException {
        int id = nodes.isEmpty() ? 0 : nodes.lastKey();

        for (Host host : hosts) {
            nodes.put(nodes.isEmpty() ? 1 : nodes.lastKey() + 1, host);
        }
        for (Host host : hosts) {
            String folder = "nodes/" + host + "/";
            // It may have the secrets of a converted configuration or of --set.
            files.addSecret(
                    folder + ConfigImport.CONFIGURATION,
                    shared.template.yaml(++id, nodes, given.isPresent() ? GIVEN_IDENTITY : NODE_IDENTITY));
            files.add(folder + CA, shared.authority.identity().certificate());
            files.addSecret(folder + SECRET, shared.secret);
            files.addSecret(folder + ConfigImport.USERS, shared.users);
            // An added node needs them too, or it could open its ports before the access rules are enforced.
            files.addSecret(folder + ConfigImport.DEFINITIONS, shared.definitions);
            addIdentities(files, folder, host, shared.authority);
            ClientFiles.addTarget(files, host, shared.template);
        }
    }

    private void addIdentities(NewFiles files, String folder, Host host, Authority authority)
            throws IOException, GeneralSecurityException {
        files.add(folder + NODE_IDENTITY, authority.issue(host, now, life, random));
        if (given.isPresent()) {
            files.add(folder + GIVEN_IDENTITY, given.get().of(host, now));
        }
    }
}
