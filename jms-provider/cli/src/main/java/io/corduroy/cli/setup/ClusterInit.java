package io.corduroy.cli.setup;

import io.corduroy.cli.brokerconfig.ConfigImport;
import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.SettingKeys;
import io.corduroy.cli.definitions.Definitions;
import io.corduroy.cli.definitions.DefinitionsReader;
import io.corduroy.cli.output.ShellWord;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.login.Users;
import io.corduroy.server.text.TextLines;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corduroy cluster init}. */
@Command(
        name = "init",
        description = {
            "Write the files of a cluster with TLS, logins and access rules: a folder for each node, and those for the administrator, clients and Prometheus.",
            "With the directory of an existing cluster, it adds the named nodes. It never overwrites a file."
        },
        footer = {
            "  corduroy cluster init mq1.example.com mq2.example.com mq3.example.com --to cluster",
            "  corduroy cluster init mq4.example.com --to cluster",
            "  corduroy cluster init --renew --to cluster"
        })
public final class ClusterInit extends Action {
    private static final String DATA = "node.data=/var/lib/corduroy";

    @Parameters(
            paramLabel = "NODE",
            description = "The DNS name or IPv4 address by which clients and the other nodes reach a node.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--to",
            required = true,
            paramLabel = "DIR",
            description = "Directory for the files; created if necessary.")
    @SuppressWarnings("NullAway.Init") // required
    private Path directory;

    @Option(
            names = "--from",
            paramLabel = "DIR",
            description =
                    "The results of \"corduroy migrate-config\", whose settings, ports, users and definitions the cluster gets.")
    private Optional<Path> converted = Optional.empty();

    @Option(
            names = "--set",
            completionCandidates = SettingKeys.class,
            paramLabel = "KEY=VALUE",
            description = "A setting for all nodes; repeatable. Of an address, only the port counts.")
    private List<String> assignments = new ArrayList<>();

    @Option(
            names = "--certificates",
            paramLabel = "DIR",
            description =
                    "Your certificates for clients: NODE.crt and NODE.key in PEM for each node, and ca.crt unless clients trust the issuer already.")
    private Optional<Path> certificates = Optional.empty();

    @Option(
            names = "--days",
            paramLabel = "N",
            defaultValue = "730",
            description = "How long the certificates that it makes are valid (default: ${DEFAULT-VALUE}).")
    private int days;

    @Option(
            names = "--renew",
            description = "Write new certificates for the named nodes, or for all, into a new folder.")
    private boolean renew;

    private List<Host> hosts = List.of();

    @Override
    public Integer call() {
        hosts = names.stream().map(Host::parse).toList();
        if (days < 1 || Set.copyOf(hosts).size() < hosts.size() || (hosts.isEmpty() && !renew)) {
            throw usageError(days < 1 ? "--days must be at least 1" : "name each node once, as in: mq1 mq2 mq3");
        }
        ClusterFolder folder = new ClusterFolder(
                directory,
                certificates.map(GivenCertificates::new),
                Instant.now(),
                Duration.ofDays(days),
                new SecureRandom());
        try {
            Collection<Host> known = folder.nodes().values();
            if (!known.isEmpty() && (converted.isPresent() || !assignments.isEmpty())) {
                throw new CommandFailure(
                        ExitCode.CONFLICT,
                        directory + " has a cluster already, and --from and --set are only for a new one");
            }
            if (renew) {
                renew(folder, known);
            } else if (known.isEmpty()) {
                create(folder);
            } else {
                add(folder, known);
            }
        } catch (GeneralSecurityException e) {
            throw new CommandFailure(
                    ExitCode.USAGE, "nothing was written, because a certificate is unusable: " + e.getMessage(), e);
        } catch (NoSuchFileException e) {
            throw new CommandFailure(
                    ExitCode.NOT_FOUND, "nothing was written, because " + e.getFile() + " does not exist", e);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "nothing was written: " + (e instanceof FileSystemException ? e : e.getMessage()),
                    e);
        }
        return ExitCode.OK;
    }

    private void create(ClusterFolder folder) throws IOException, GeneralSecurityException {
        Optional<Path> config = converted.map(from -> from.resolve(ConfigImport.CONFIGURATION));
        NodeTemplate template = new NodeTemplate(
                config.map(Path::toString).orElse("--set"),
                config.isPresent() ? TextLines.read(config.get()) : NodeTemplate.DEFAULTS,
                Stream.concat(Stream.of(DATA), assignments.stream()).toList());
        Optional<Path> users =
                converted.map(from -> from.resolve(ConfigImport.USERS)).filter(Files::exists);
        Definitions definitions = converted.isPresent() ? definitionsIn(converted.get()) : Definitions.NONE;

        ClientFiles clients =
                folder.create(hosts, template, users.isPresent() ? Users.read(users.get()) : Users.none(), definitions);

        say(
                "Wrote " + directory
                        + ". Keep it private: it has the cluster's secrets, and is needed to add nodes and to renew certificates.");
        if (converted.isPresent()) {
            say("Every port now needs TLS and a login."
                    + (definitions.isEnforced()
                            ? ""
                            : " The converted broker had no access rules, so grant its users their rights."));
        }
        if (hosts.size() < 3) {
            say("A cluster needs three nodes to survive the loss of one.");
        }
        template.otherFiles().forEach(file -> say("The settings name " + file + ", so each node needs that file too."));
        sayStart(folder, hosts);
        say("2. When all nodes have printed \"ready\", add a user for each application:");
        say("     . " + shown(directory.toAbsolutePath().resolve(ClientFiles.PROFILE)));
        say("     (umask 077; corduroy user add shop --generate > shop.password)");
        say("     corduroy acl grant user:shop send,consume,create --on 'queue:orders*'");
        say("3. Give applications the files in " + shown(directory.resolve("clients")) + ".");
        clients.artemisUrl().ifPresent(url -> say("   Artemis' client fails over with this URL:\n     " + url));
        say("4. Start Prometheus with --config.file=" + shown(directory.resolve("prometheus/prometheus.yml"))
                + ", or copy its job.");
        say("The console is at https://" + hosts.get(0) + ":"
                + template.ports("http").get(0) + "/. The password of " + ConfigImport.ADMINISTRATOR + " is in "
                + shown(directory.resolve("admin/password")) + ".");
    }

    private static Definitions definitionsIn(Path converted) throws IOException {
        Path file = converted.resolve(ConfigImport.DEFINITIONS);
        try (InputStream in = Files.newInputStream(file)) {
            return DefinitionsReader.read(in, file.toString());
        } catch (InvalidArgumentException e) {
            throw new ConfigException(String.valueOf(e.getMessage()), e);
        }
    }

    private void add(ClusterFolder folder, Collection<Host> known) throws IOException, GeneralSecurityException {
        for (Host host : hosts) {
            if (known.contains(host)) {
                throw new CommandFailure(
                        ExitCode.CONFLICT,
                        directory + " has " + host
                                + " already. To add nodes, name only the new ones; for new certificates, add --renew."
                                + " To correct a cluster that has never started, delete the directory first");
            }
        }
        Map<Integer, Host> nodes = folder.add(hosts);
        sayStart(folder, hosts);
        say("2. When it has printed \"ready\", give it replicas:");
        say("     . " + shown(directory.toAbsolutePath().resolve(ClientFiles.PROFILE)));
        nodes.entrySet().stream()
                .filter(node -> hosts.contains(node.getValue()))
                .forEach(node -> say("     corduroy cluster join " + node.getKey()));
        say("3. Give Prometheus the new files in " + shown(directory.resolve("prometheus/targets"))
                + ", and add the node to the URLs of Artemis' clients.");
    }

    private void renew(ClusterFolder folder, Collection<Host> known) throws IOException, GeneralSecurityException {
        if (known.isEmpty() || !known.containsAll(hosts)) {
            throw new CommandFailure(
                    ExitCode.NOT_FOUND,
                    directory + (known.isEmpty() ? " has no cluster" : " has only the nodes " + known));
        }
        Path renewed = folder.renew(hosts.isEmpty() ? List.copyOf(known) : hosts);
        say(
                "Wrote " + renewed
                        + ". Copy the files of each folder in it over those on that node, and keep their owner. No restart is needed.");
        if (certificates.isEmpty() && known.stream().anyMatch(folder::hasGivenIdentity)) {
            say(
                    "These are for the links between nodes. Your certificates for clients are not renewed without --certificates.");
        }
    }

    private void sayStart(ClusterFolder folder, List<Host> started) {
        say("1. Copy each of these folders to its machine:");
        started.forEach(host -> say("     " + shown(folder.folderOf(host))));
        say("   Start the node in that folder, or copy the folder's files to /etc/corduroy for the systemd unit:");
        say("     corduroy server start --config " + ConfigImport.CONFIGURATION);
    }

    private static String shown(Path path) {
        return ShellWord.of(path.normalize().toString());
    }
}
